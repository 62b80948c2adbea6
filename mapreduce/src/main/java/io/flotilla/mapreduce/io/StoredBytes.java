package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.objects.BulkInput;
import io.flotilla.text.FileKind;
import java.io.IOException;
import java.io.InputStream;

/** The open file or object of a range. It counts how much of the range has been read. */
final class StoredBytes extends BulkInput {
  private final String source;
  private final InputStream in;
  private final long firstByte;
  private final long lengthBytes;
  private long position;

  /** The stream must be at {@link #startOf} the range when the first byte is read. */
  StoredBytes(String source, InputStream in, long firstByte, long lengthBytes) {
    this.source = source;
    this.in = in;
    this.firstByte = firstByte;
    this.lengthBytes = lengthBytes;
    this.position = startOf(firstByte);
  }

  /** The byte before a range shows whether a line begins with the range. */
  static long startOf(long firstByte) {
    return Math.max(0, firstByte - 1);
  }

  long firstByte() {
    return firstByte;
  }

  long lengthBytes() {
    return lengthBytes;
  }

  long bytesRead() {
    return Math.clamp(position - firstByte, 0, lengthBytes);
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    int count = in.read(into, offset, length);
    if (count < 0 && position < firstByte + lengthBytes) {
      throw new UnreadableInputException(source,
          new FileKind.Unreadable("shorter than when the job was planned", "it must be the same on all nodes while the job runs"));
    }
    position += Math.max(0, count);
    return count;
  }

  @Override
  public int available() throws IOException {
    return in.available();
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
