package io.flotilla.cli.zookeeper;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.stream.LongStream;
import java.util.zip.Adler32;

/**
 * Finds damage that ZooKeeper's classes take for the end of a log: a record with a wrong length or a wrong end byte. A
 * record consists of a checksum, a length, the content, and the byte {@code B}. Zeros follow the last record.
 */
final class LogRecords {
  private static final int FILE_HEADER_BYTES = 16;
  private static final int RECORD_HEADER_BYTES = Long.BYTES + Integer.BYTES;
  private static final ValueLayout.OfLong CHECKSUM = ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.BIG_ENDIAN);
  private static final ValueLayout.OfInt LENGTH = ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.BIG_ENDIAN);

  /** What follows the readable records. */
  sealed interface Tail {
    record Clean() implements Tail {}

    /** The start of one more record, as after a crash or an interrupted copy. */
    record Torn(long position) implements Tail {}

    /** An unreadable record at this position, with data after it. */
    record Damaged(long position) implements Tail {}
  }

  private final MemorySegment log;

  private LogRecords(MemorySegment log) {
    this.log = log;
  }

  static Tail tailOf(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file); Arena arena = Arena.ofConfined()) {
      return new LogRecords(channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena)).tail();
    }
  }

  private Tail tail() {
    long start = Math.min(FILE_HEADER_BYTES, log.byteSize());
    while (isFramed(start)) {
      start = endOf(start) + 1;
    }
    if (hasOnlyZerosFrom(start)) {
      return new Tail.Clean();
    }
    return isLast(start) ? new Tail.Torn(start) : new Tail.Damaged(start);
  }

  /** A length that is too large covers the later records, so zeros after the record's end are no proof. */
  private boolean isLast(long start) {
    long end = Math.min(endOf(start), log.byteSize());
    return hasOnlyZerosFrom(end)
        && LongStream.range(start + 1, end).noneMatch(position -> isFramed(position) && hasRightChecksum(position));
  }

  /** Compares the rest with itself, shifted by one byte. That is fast enough for the usual 64 MiB of zeros. */
  private boolean hasOnlyZerosFrom(long start) {
    long size = log.byteSize();
    return start == size || (byteAt(start) == 0 && MemorySegment.mismatch(log, start, size - 1, log, start + 1, size) < 0);
  }

  private boolean isFramed(long start) {
    return lengthOf(start) > 0 && endOf(start) < log.byteSize() && byteAt(endOf(start)) == 'B';
  }

  /** The checksum has only 32 bits. Testing that first keeps the search fast. */
  private boolean hasRightChecksum(long start) {
    long expected = log.get(CHECKSUM, start);
    if (expected >>> Integer.SIZE != 0) {
      return false;
    }
    Adler32 checksum = new Adler32();
    checksum.update(log.asSlice(start + RECORD_HEADER_BYTES, lengthOf(start)).asByteBuffer());
    return checksum.getValue() == expected;
  }

  /** The position of the record's end byte. */
  private long endOf(long start) {
    return start + RECORD_HEADER_BYTES + lengthOf(start);
  }

  /** 0 if the length is negative or cut off. */
  private int lengthOf(long start) {
    return start + RECORD_HEADER_BYTES > log.byteSize() ? 0 : Math.max(0, log.get(LENGTH, start + Long.BYTES));
  }

  private byte byteAt(long position) {
    return log.get(ValueLayout.JAVA_BYTE, position);
  }
}
