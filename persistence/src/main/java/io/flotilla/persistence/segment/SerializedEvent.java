package io.flotilla.persistence.segment;

/** An event in two parts, which the journal plugin defines. So the large payload is not copied to join them. */
public record SerializedEvent(long sequenceNr, byte[] envelope, byte[] payload) {}
