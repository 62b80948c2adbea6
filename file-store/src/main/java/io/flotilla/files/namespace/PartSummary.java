package io.flotilla.files.namespace;

import io.flotilla.codec.Since;

/** What an object keeps of one of its parts. {@code checksum} is empty unless the object has one, of the same algorithm. */
@Since(3)
public record PartSummary(long sizeBytes, String checksum) {}
