package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.CorruptedDataException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How far the list of files (MANIFEST) and the write-ahead logs of the node's database were durable at some moment. These files may
 * be longer, but no crash makes them shorter. Without the mark, a file that has lost its end would look like an interrupted write.
 * {@link MarkWriter} keeps it up to date.
 *
 * @param sequencesByLog for the numbers of the newest logs, the sequence number after their last write
 */
record WrittenMark(long manifestNumber, long manifestBytes, NavigableMap<Long, Long> sequencesByLog) {
  static final String FILE = "WRITTEN";
  /** Promises nothing. */
  static final WrittenMark NONE = new WrittenMark(0, 0, new TreeMap<>());

  /** More than the database needs at any time. */
  private static final int LOGS = 4;
  /** The size is fixed, so that a new mark overwrites the former one without needing space. */
  private static final int BYTES = 2 * Long.BYTES * (1 + LOGS);
  private static final byte[] KEY = FILE.getBytes(StandardCharsets.US_ASCII);

  WrittenMark withManifest(long number, long sizeBytes) {
    return new WrittenMark(number, sizeBytes, sequencesByLog);
  }

  WrittenMark withLog(long number, long sequenceAfter) {
    NavigableMap<Long, Long> next = new TreeMap<>(sequencesByLog);
    next.put(number, sequenceAfter);
    if (next.size() > LOGS) {
      next.pollFirstEntry();
    }
    return new WrittenMark(manifestNumber, manifestBytes, next);
  }

  byte[] encode() {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES).putLong(manifestNumber).putLong(manifestBytes);
    for (Map.Entry<Long, Long> log : sequencesByLog.entrySet()) {
      bytes.putLong(log.getKey()).putLong(log.getValue());
    }
    return Checksum.add(KEY, bytes.array());
  }

  /** A missing or damaged mark is no reason to refuse a database. Release 1.0.0 writes none, and a power failure may tear it. */
  static WrittenMark read(Path database) throws IOException {
    Path file = database.resolve(FILE);
    byte[] content = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    if (Arrays.equals(content, new byte[content.length])) {
      return NONE; // After a power cut, a new file is empty or has zeros. That is no damage.
    }
    try {
      return decode(Checksum.verify(file::toString, KEY, content));
    } catch (CorruptedDataException damage) {
      RocksOptions.LOG.warn("{}. The file is ignored", damage.getMessage());
      return NONE;
    }
  }

  private static WrittenMark decode(byte[] content) {
    ByteBuffer bytes = ByteBuffer.wrap(content);
    WrittenMark mark = NONE.withManifest(bytes.getLong(), bytes.getLong());
    while (bytes.hasRemaining()) {
      long number = bytes.getLong();
      long sequence = bytes.getLong();
      mark = number == 0 ? mark : mark.withLog(number, sequence);
    }
    return mark;
  }

  /** Throws a {@link CorruptedDataException} if the current list of files lacks records that were durable. */
  void verifyManifest(Path manifest) throws IOException {
    long number = LogFile.numberOf(manifest);
    if (number < manifestNumber) {
      throw new CorruptedDataException("The file %s names %s, which has been replaced"
          .formatted(manifest.resolveSibling("CURRENT"), manifest.getFileName()));
    }
    long end = LogFile.ofManifest(manifest).endOfValidRecords();
    if (number == manifestNumber && end < manifestBytes) {
      throw lostEnd(manifest, end);
    }
  }

  /**
   * Throws a {@link CorruptedDataException} if a log lacks writes that were acknowledged.
   *
   * @param firstNeededLog the list of files says that tables have the writes of all earlier logs
   */
  void verifyLogs(Path manifest, long firstNeededLog) throws IOException {
    for (Map.Entry<Long, Long> entry : sequencesByLog.tailMap(firstNeededLog, true).entrySet()) {
      Optional<Path> file = LogFileCheck.logFiles(manifest.getParent()).stream()
          .filter(log -> LogFile.numberOf(log) == entry.getKey()).findFirst();
      LogFile log = LogFile.ofWrites(file.orElseThrow(() -> new CorruptedDataException(
          "The file %06d.log is missing, or %s has lost its end".formatted(entry.getKey(), manifest))));
      long end = log.endOfValidRecords();
      if (log.sequenceAfter(end).orElse(0) < entry.getValue()) {
        throw lostEnd(log.path(), end);
      }
    }
  }

  private static CorruptedDataException lostEnd(Path file, long position) {
    return new CorruptedDataException(
        "Corrupted data in %s: the record at byte %d was written completely, but is damaged or missing".formatted(file, position));
  }
}
