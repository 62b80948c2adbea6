package io.flotilla.files.table;

/** A checksum that the client has sent and the node has verified. The table stores both texts as they are. */
public record Checksum(String algorithm, String value) {}
