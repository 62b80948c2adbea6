package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.job.MapReduceSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Reads lines. The key of a line is the offset of its first byte in the text. A file is divided among ranges only at line feeds, because
 * during an upgrade an older node may read the next range.
 */
final class LineReader<V> extends RecordReader<Long, V> {
  private final LineValue<V> values;
  private final LineScanner scanner;
  private final boolean needsText;
  private Optional<CharsetDecoder> decoder = Optional.empty();
  private long endByte;
  private long malformedRecords;

  /** Converts a line to a value. */
  interface LineValue<V> {
    V of(byte[] array, int from, int length);
  }

  LineReader(Documents documents, MapReduceSettings settings, boolean needsText, LineValue<V> values) {
    super(documents, settings);
    this.needsText = needsText;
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
        value = decoder.isPresent() ? converted(decoder.get()) : unchanged();
        return true;
      }
      skipOversized("line");
    }
  }

  private V unchanged() throws UnreadableInputException {
    if (!scanner.isUtf8()) {
      if (needsText) {
        throw new UnreadableInputException(source(), offsetBytes, StandardCharsets.UTF_8);
      }
      malformedRecords++;
    }
    return values.of(scanner.array(), scanner.lineFrom(), scanner.lineLength());
  }

  private V converted(CharsetDecoder from) throws UnreadableInputException {
    try {
      ByteBuffer line = ByteBuffer.wrap(scanner.array(), scanner.lineFrom(), scanner.lineLength());
      byte[] utf8 = from.decode(line).toString().getBytes(StandardCharsets.UTF_8);
      return values.of(utf8, 0, utf8.length);
    } catch (CharacterCodingException _) {
      throw new UnreadableInputException(source(), offsetBytes, from.charset());
    }
  }

  private boolean nextDocument() throws IOException {
    Optional<Document> next = documents.next();
    if (next.isEmpty()) {
      return false;
    }
    Document opened = next.get();
    decoder = opened.encoding().map(Charset::newDecoder);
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
