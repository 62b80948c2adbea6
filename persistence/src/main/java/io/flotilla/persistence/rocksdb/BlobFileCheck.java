package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.CorruptedDataException;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Verifies blob files. RocksDB's own verification skips them, and its error at a later read does not name the file. Numbers are
 * little-endian:
 *
 * <pre>
 * header   magic(4) version(4), and 22 bytes that are 0 with our options
 * record   keyBytes(8) valueBytes(8) expiry(8) crcOfThose(4) crcOfTheRest(4) key value
 * footer   magic(4) records(8) expiries(16) crc(4)
 * </pre>
 */
final class BlobFileCheck {
  static final String ENDING = ".blob";

  /** Only a read counts. A file that could not be written is gone too, for example on a full disk. */
  private static final Pattern UNOPENED_FILE = Pattern.compile("(?:stat a file for size|for random read): (.*\\.blob): ");
  private static final int MAGIC = 0x248f37;
  private static final int VERSION = 1;
  private static final int HEADER_BYTES = 30;
  private static final int RECORD_HEADER_BYTES = 32;
  private static final int FOOTER_BYTES = 32;
  private static final int BUFFER_BYTES = 64 << 10;

  private final Path file;
  private final InputStream in;
  private final long footerPosition;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private long position;

  private BlobFileCheck(Path file, InputStream in) throws IOException {
    this.file = file;
    this.in = in;
    this.footerPosition = Files.size(file) - FOOTER_BYTES;
  }

  /**
   * Reads all blob files that the database uses.
   *
   * @throws CorruptedDataException a file is missing or damaged. The message names it
   */
  static void verifyAll(RocksDB rocks, Path directory) throws IOException, RocksDBException {
    for (String name : rocks.getLiveFiles(false).files) {
      if (name.endsWith(ENDING)) {
        verify(directory.resolve(Path.of(name).getFileName()));
      }
    }
  }

  /** Whether RocksDB has failed because a blob file is gone. It reports that as a failure of the disk. */
  static boolean isMissingFile(RocksDBException failure) {
    Matcher named = UNOPENED_FILE.matcher(String.valueOf(failure.getMessage()));
    return named.find() && Files.notExists(Path.of(named.group(1)));
  }

  /** The damage of a blob file that explains this failure of a read, with the file's name. */
  static Optional<RuntimeException> locate(RocksDBException failure, RocksDB rocks, Path directory) {
    if (!String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT).contains("blob")) {
      return Optional.empty();
    }
    try {
      verifyAll(rocks, directory);
      return Optional.empty();
    } catch (CorruptedDataException damage) {
      return Optional.of(damage);
    } catch (IOException | RocksDBException _) {
      return Optional.empty(); // The caller reports the first failure.
    }
  }

  static void verify(Path file) throws IOException {
    if (Files.notExists(file)) {
      throw new CorruptedDataException("The file %s is missing".formatted(file));
    }
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES)) {
      new BlobFileCheck(file, in).verifyParts();
    } catch (EOFException _) {
      throw new CorruptedDataException("The file %s is damaged: it has lost its end".formatted(file));
    }
  }

  private void verifyParts() throws IOException {
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN).putInt(MAGIC).putInt(VERSION).rewind();
    throwUnless(read(HEADER_BYTES).equals(header), 0);
    long records = 0;
    for (; position < footerPosition; records++) {
      verifyRecord();
    }
    long start = position;
    ByteBuffer footer = read(FOOTER_BYTES);
    throwUnless(footer.getInt() == MAGIC && footer.getLong() == records && endsWithItsCrc(footer, FOOTER_BYTES), start);
  }

  private void verifyRecord() throws IOException {
    long start = position;
    ByteBuffer header = read(RECORD_HEADER_BYTES);
    throwUnless(endsWithItsCrc(header, RECORD_HEADER_BYTES - Integer.BYTES), start);
    int expected = header.getInt(RECORD_HEADER_BYTES - Integer.BYTES);
    CRC32C crc = new CRC32C();
    for (long left = header.getLong() + header.getLong(); left > 0; left -= BUFFER_BYTES) {
      crc.update(read((int) Math.min(left, BUFFER_BYTES)));
    }
    throwUnless(LogFile.masked(crc) == expected, start);
  }

  private static boolean endsWithItsCrc(ByteBuffer part, int length) {
    CRC32C crc = new CRC32C();
    crc.update(part.slice(0, length - Integer.BYTES));
    return LogFile.masked(crc) == part.getInt(length - Integer.BYTES);
  }

  /** The result is valid until the next call. */
  private ByteBuffer read(int length) throws IOException {
    if (in.readNBytes(buffer, 0, length) < length) {
      throw new EOFException();
    }
    position += length;
    return ByteBuffer.wrap(buffer, 0, length).order(ByteOrder.LITTLE_ENDIAN);
  }

  private void throwUnless(boolean isIntact, long start) {
    if (!isIntact) {
      throw new CorruptedDataException("The file %s is damaged: the part at byte %d fails its check".formatted(file, start));
    }
  }
}
