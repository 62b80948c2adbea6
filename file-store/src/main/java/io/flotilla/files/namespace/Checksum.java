package io.flotilla.files.namespace;

/** A checksum that the client has sent and the node has verified. The namespace stores both texts as they are. */
public record Checksum(String algorithm, String value) {}
