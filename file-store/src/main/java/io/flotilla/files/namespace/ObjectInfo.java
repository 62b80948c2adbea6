package io.flotilla.files.namespace;

import java.util.Optional;
import java.util.SortedMap;

/**
 * Everything about an object except its name and its bytes.
 *
 * @param version the index of the log entry that created it
 * @param modifiedMillis by the wall clock of the node that wrote it
 * @param etag without quotation marks
 */
public record ObjectInfo(long version, long sizeBytes, long modifiedMillis, String etag, Optional<Checksum> checksum,
    SortedMap<String, String> headers) {}
