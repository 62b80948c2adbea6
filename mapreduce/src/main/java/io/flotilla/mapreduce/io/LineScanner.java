package io.flotilla.mapreduce.io;

import io.flotilla.text.Utf8;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Finds lines in a stream. A line ends with LF, CR LF or CR. The buffer grows up to the maximum length of a line. */
final class LineScanner {
  private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final int FIRST_BYTES = 128 * 1024;
  private static final long ONES = 0x0101010101010101L;
  private static final long LINE_FEEDS = '\n' * ONES;
  private static final long RETURNS = '\r' * ONES;

  private final int maxLineBytes;
  private byte[] buffer = new byte[FIRST_BYTES];
  private InputStream stream = InputStream.nullInputStream();
  private int at;
  private int end;
  private boolean atEnd;
  /** Offset of the buffer's first byte in the document. */
  private long bufferOffset;
  private int lineFrom;
  private int lineLength;
  private long lineOffset;
  private boolean tooLong;
  private boolean afterLoneReturn;

  LineScanner(int maxLineBytes) {
    this.maxLineBytes = maxLineBytes;
  }

  /** Starts to read another stream. {@code offset} is the position of the stream's first byte in the document. */
  void read(InputStream from, long offset) {
    stream = from;
    bufferOffset = offset;
    at = 0;
    end = 0;
    atEnd = false;
    afterLoneReturn = false;
  }

  /** Moves to the next line. Returns false if there is none. The last line may lack its end. */
  boolean next() throws IOException {
    lineOffset = offset();
    int length = 0;
    while (true) {
      length = indexOfLineEnd(at + length) - at;
      if (length > maxLineBytes) {
        tooLong = true;
        skipLine();
        return true;
      }
      if (at + length < end) {
        return line(length, sizeOfLineEnd(length));
      }
      if (!fill()) {
        return length > 0 && line(length, 0);
      }
    }
  }

  private boolean line(int length, int endBytes) {
    lineFrom = at;
    lineLength = length;
    tooLong = false;
    at += length + endBytes;
    return true;
  }

  /** The end that follows the next {@code length} bytes. It may have to read the byte after a CR. */
  private int sizeOfLineEnd(int length) throws IOException {
    afterLoneReturn = false;
    if (buffer[at + length] == '\n') {
      return 1;
    }
    boolean hasNextByte = at + length + 1 < end || fill();
    afterLoneReturn = !hasNextByte || buffer[at + length + 1] != '\n';
    return afterLoneReturn ? 1 : 2;
  }

  /** Whether the last line ended with a CR alone. */
  boolean isAfterLoneReturn() {
    return afterLoneReturn;
  }

  /** Skips everything up to and including the next LF. */
  void skipPastLineFeed() throws IOException {
    do {
      skipLine();
    } while (afterLoneReturn);
  }

  /** Skips everything up to and including the next end of a line. */
  private void skipLine() throws IOException {
    afterLoneReturn = false;
    do {
      at = indexOfLineEnd(at);
    } while (at == end && fill());
    if (at < end) {
      int endBytes = sizeOfLineEnd(0);
      at += endBytes;
    }
  }

  /** Whether the line is well-formed. */
  boolean isUtf8() {
    return Utf8.firstMalformed(buffer, lineFrom, lineFrom + lineLength) == lineFrom + lineLength;
  }

  byte[] array() {
    return buffer;
  }

  int lineFrom() {
    return lineFrom;
  }

  int lineLength() {
    return lineLength;
  }

  long lineOffset() {
    return lineOffset;
  }

  /** Whether the line exceeds the limit. Then its content has been skipped. */
  boolean isTooLong() {
    return tooLong;
  }

  /** Offset of the next unread byte in the document. */
  long offset() {
    return bufferOffset + at;
  }

  /** Reads more bytes. Returns false at the end of the stream. */
  private boolean fill() throws IOException {
    if (atEnd) {
      return false;
    }
    if (at > 0) {
      System.arraycopy(buffer, at, buffer, 0, end - at);
      bufferOffset += at;
      end -= at;
      at = 0;
    } else if (end == buffer.length) {
      buffer = Arrays.copyOf(buffer, (int) Math.min(maxLineBytes + 2L, buffer.length * 2L));
    }
    int count = stream.readNBytes(buffer, end, buffer.length - end);
    atEnd = count == 0;
    end += count;
    return !atEnd;
  }

  /**
   * Returns the position of the next LF or CR, or {@link #end} if there is none. Checks eight bytes at a time: the XOR turns the wanted byte
   * into zero.
   */
  private int indexOfLineEnd(int from) {
    byte[] bytes = buffer;
    int i = from;
    for (; i + Long.BYTES <= end; i += Long.BYTES) {
      long eight = (long) LONGS.get(bytes, i);
      long found = zerosOf(eight ^ LINE_FEEDS) | zerosOf(eight ^ RETURNS);
      if (found != 0) {
        return i + Long.numberOfTrailingZeros(found) / Byte.SIZE;
      }
    }
    while (i < end && bytes[i] != '\n' && bytes[i] != '\r') {
      i++;
    }
    return i;
  }

  /** The lowest set bit of the result is in the first byte that is zero. */
  private static long zerosOf(long eight) {
    return (eight - ONES) & ~eight & (ONES << 7);
  }
}
