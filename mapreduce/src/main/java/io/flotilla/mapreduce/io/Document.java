package io.flotilla.mapreduce.io;

import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Optional;

/**
 * A file or value that is being read.
 *
 * @param source a path, {@code kv:KEY}, or {@code table:TABLE/ROW}
 * @param encoding of the {@code bytes}, if the job has named one and the document has no byte order mark
 * @param offset the position of the first of the {@code bytes} in the document
 * @param beginsMidway whether the bytes begin one byte before the range. That byte shows whether a line begins with the range
 * @param endByte records that begin here or later belong to another range
 */
record Document(String source, InputStream bytes, Optional<Charset> encoding, long offset, boolean beginsMidway, long endByte) {}
