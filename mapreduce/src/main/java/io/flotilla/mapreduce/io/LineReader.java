package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.job.MapReduceSettings;
import java.io.IOException;
import java.util.Optional;

/**
 * Reads lines. The key of a line is the offset of its first byte in the text. A file is divided among ranges only at line feeds, because
 * during an upgrade an older node may read the next range.
 */
final class LineReader<V> extends RecordReader<Long, V> {
  private final LineValue<V> values;
  private final LineScanner scanner;
  private long endByte;
  private long malformedRecords;

  /** Converts a line to a value. */
  interface LineValue<V> {
    V of(byte[] array, int from, int length);
  }

  LineReader(Documents documents, MapReduceSettings settings, LineValue<V> values) {
    super(documents, settings);
    this.values = values;
    this.scanner = new LineScanner(maxRecordBytes);
  }

  @Override
  public boolean next() throws IOException {
    while (true) {
      while ((scanner.offset() >= endByte && !scanner.isAfterLoneReturn()) || !scanner.next()) {
        if (!nextDocument()) {
          return false;
        }
      }
      offsetBytes = scanner.lineOffset();
      bytesRead += scanner.offset() - offsetBytes;
      if (!scanner.isTooLong()) {
        key = offsetBytes;
        value = values.of(scanner.array(), scanner.lineFrom(), scanner.lineLength());
        malformedRecords += scanner.isUtf8() ? 0 : 1;
        return true;
      }
      skipOversized("line");
    }
  }

  private boolean nextDocument() throws IOException {
    Optional<Document> next = documents.next();
    if (next.isEmpty()) {
      return false;
    }
    Document opened = next.get();
    endByte = opened.endByte();
    scanner.read(opened.bytes(), opened.offset());
    if (opened.beginsMidway()) {
      // The line that began before this range belongs to the previous range. If the byte before the range ends a line, this skips only that
      // end.
      scanner.skipPastLineFeed();
    }
    return true;
  }

  @Override
  public long malformedRecords() {
    return malformedRecords;
  }
}
