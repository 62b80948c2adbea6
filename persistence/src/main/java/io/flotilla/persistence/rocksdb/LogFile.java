package io.flotilla.persistence.rocksdb;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;

/**
 * Reads a file in the format of RocksDB's write-ahead log (db/log_format.h). It consists of blocks of 32 KiB with records of {@code masked CRC32C
 * (4), length (2), type (1), log number (4), data}. A write that spans blocks consists of a FIRST, any number of MIDDLE and a LAST record.
 *
 * <p>RocksDB reuses log files. So the end of a log may be followed by bytes of an older log, whose records have another log number. The list of
 * files (MANIFEST) is never reused. Its records have no log number, and types of their own.
 *
 * <p>Positions are in bytes from the beginning of the file.
 */
final class LogFile {
  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
  private static final ValueLayout.OfShort SHORT = ValueLayout.JAVA_SHORT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
  private static final int BLOCK_BYTES = 32 << 10;
  private static final int CRC_MASK_DELTA = 0xa282ead8;
  private static final int LENGTH_AT = 4;
  private static final int TYPE_AT = 6;
  private static final int LOG_NUMBER_AT = 7;
  private static final int PLAIN_HEADER_BYTES = 7;
  private static final int NUMBERED_HEADER_BYTES = 11;

  /** The types of FULL, FIRST, MIDDLE and LAST are consecutive numbers. They begin at 1 without a log number, and at 5 with one. */
  private static final int PLAIN_FULL = 1;
  private static final int NUMBERED_FULL = 5;
  private static final int FIRST = 1;
  private static final int LAST = 3;

  /** Every write begins with its first sequence number (8 bytes) and its number of operations (4 bytes). */
  private static final int WRITE_HEADER_BYTES = 12;

  private final Path path;
  private final OptionalLong logNumber;
  private final MemorySegment bytes;
  private final int headerBytes;
  private final int fullType;

  private LogFile(Path path, OptionalLong logNumber, MemorySegment bytes) {
    this.path = path;
    this.logNumber = logNumber;
    this.bytes = bytes;
    this.headerBytes = logNumber.isPresent() ? NUMBERED_HEADER_BYTES : PLAIN_HEADER_BYTES;
    this.fullType = logNumber.isPresent() ? NUMBERED_FULL : PLAIN_FULL;
  }

  /** Opens a write-ahead log. Its file name is its log number. */
  static LogFile ofWrites(Path path) throws IOException {
    return map(path, OptionalLong.of(numberOf(path)));
  }

  /** The number in the name of a write-ahead log or of a list of files. */
  static long numberOf(Path path) {
    return Long.parseLong(path.getFileName().toString().replace(".log", "").replace("MANIFEST-", ""));
  }

  /** Whether a write-ahead log begins with a record of its own. It may be in use, and is then read only that far. */
  static boolean hasBegun(Path path) throws IOException {
    try (InputStream in = new FileInputStream(path.toFile())) {
      return new LogFile(path, OptionalLong.of(numberOf(path)), MemorySegment.ofArray(in.readNBytes(NUMBERED_HEADER_BYTES))).isRecord(0);
    }
  }

  /** Opens a list of files (MANIFEST). */
  static LogFile ofManifest(Path path) throws IOException {
    return map(path, OptionalLong.empty());
  }

  private static LogFile map(Path path, OptionalLong logNumber) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      return new LogFile(path, logNumber, channel.map(MapMode.READ_ONLY, 0, channel.size(), Arena.ofAuto()));
    }
  }

  Path path() {
    return path;
  }

  /** The end of the valid records at the beginning of the file. */
  long endOfValidRecords() {
    long position = 0;
    while (isPadding(position) || isValidRecord(position)) {
      position = next(position);
    }
    return position;
  }

  /** Whether a valid write begins after a damaged record. */
  boolean writeBeginsAfter(long damaged) {
    long position = damaged + 1;
    long damagedBlockEnd = nextBlock(damaged);
    while (position < bytes.byteSize()) {
      if (isValidRecord(position)) {
        if (part(position) <= FIRST) {
          return true;
        }
        position = next(position); // the rest of the damaged write
      } else {
        // The damaged bytes may include a length. So the next record may begin anywhere in this block. Later blocks are aligned.
        position = position < damagedBlockEnd ? position + 1 : nextBlock(position);
      }
    }
    return false;
  }

  /** Whether the bytes at this position are a record of this file, complete or not. */
  boolean isRecord(long position) {
    if (bytes.byteSize() - position < headerBytes || part(position) < 0 || part(position) > LAST) {
      return false;
    }
    return logNumber.isEmpty() || bytes.get(INT, position + LOG_NUMBER_AT) == (int) logNumber.getAsLong();
  }

  /** Whether the rest of the file matches the checksum at this position. */
  boolean isRecordUpToTheEnd(long position) {
    return bytes.byteSize() - position >= headerBytes && storedCrc(position) == crc(position, bytes.byteSize());
  }

  /** The sequence number of the first write; empty if there is none. */
  OptionalLong firstSequence() {
    return isValidRecord(0) ? OptionalLong.of(writeHeader(0).getLong()) : OptionalLong.empty();
  }

  /** The sequence number after the last complete write before {@code end}; empty if there is none. */
  OptionalLong sequenceAfter(long end) {
    long begun = 0;
    OptionalLong sequence = OptionalLong.empty();
    for (long position = 0; position < end; position = next(position)) {
      if (isPadding(position)) {
        continue;
      }
      if (part(position) <= FIRST) {
        begun = position;
      }
      if (part(position) == 0 || part(position) == LAST) {
        ByteBuffer header = writeHeader(begun);
        sequence = OptionalLong.of(header.getLong() + header.getInt());
      }
    }
    return sequence;
  }

  /** Reads the header of a write. It may span several records, because the first one may be too short. */
  private ByteBuffer writeHeader(long begun) {
    ByteBuffer header = ByteBuffer.allocate(WRITE_HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    for (long position = begun; header.hasRemaining(); position = next(position)) {
      int taken = Math.min(header.remaining(), sizeBytes(position) - headerBytes);
      header.put(bytes.asSlice(position + headerBytes, taken).asByteBuffer());
    }
    return header.rewind();
  }

  private boolean isValidRecord(long position) {
    return isRecord(position)
        && position + sizeBytes(position) <= Math.min(nextBlock(position), bytes.byteSize())
        && storedCrc(position) == crc(position, position + sizeBytes(position));
  }

  /** If the end of a block is too short for a header, it is filled with zeros. */
  private boolean isPadding(long position) {
    long end = Math.min(nextBlock(position), bytes.byteSize());
    return position < end
        && nextBlock(position) - position < headerBytes
        && LongStream.range(position, end).allMatch(i -> bytes.get(JAVA_BYTE, i) == 0);
  }

  /** The position after the record or padding at {@code position}. */
  private long next(long position) {
    return isPadding(position) ? Math.min(nextBlock(position), bytes.byteSize()) : position + sizeBytes(position);
  }

  private static long nextBlock(long position) {
    return position - position % BLOCK_BYTES + BLOCK_BYTES;
  }

  private int sizeBytes(long position) {
    return headerBytes + (bytes.get(SHORT, position + LENGTH_AT) & 0xffff);
  }

  /** 0 to 3 for FULL, FIRST, MIDDLE and LAST. Other values are not records. */
  private int part(long position) {
    return (bytes.get(JAVA_BYTE, position + TYPE_AT) & 0xff) - fullType;
  }

  private int storedCrc(long position) {
    return bytes.get(INT, position);
  }

  /** A checksum as RocksDB stores it. */
  static int masked(CRC32C crc) {
    return Integer.rotateRight((int) crc.getValue(), 15) + CRC_MASK_DELTA;
  }

  /** The checksum of a record that ends before {@code end}. It covers everything after the length. */
  private int crc(long position, long end) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.asSlice(position + TYPE_AT, end - position - TYPE_AT).asByteBuffer());
    return masked(crc);
  }
}
