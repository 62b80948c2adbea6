package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.CorruptedDataException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/**
 * Distinguishes a torn tail from corruption, before RocksDB opens its write-ahead log and its list of files (MANIFEST), which has the same
 * format. RocksDB itself has two modes. It either stops at the first damaged record and silently loses the acknowledged ones after it, or it
 * refuses any damage.
 *
 * <p>A write begins only after the previous one was synced, so a crash can tear only the last write. A record with a wrong checksum is therefore
 * torn if no write begins after it in its own log or in a later one. A later log may still begin with the torn write's sequence number, because
 * recovery continues there. In all other cases the record is corrupt. Damage to the very last write looks like a torn one here.
 * The {@link WrittenMark} finds that.
 */
final class LogFileCheck {
  private LogFileCheck() {}

  /**
   * Reads all log files of a database and its list of files, without changing them.
   *
   * @throws CorruptedDataException a record is damaged, and not by a crash. The message names the file and the position
   */
  static void verify(Path database) throws IOException {
    List<LogFile> logs = new ArrayList<>();
    for (Path file : logFiles(database)) {
      logs.add(LogFile.ofWrites(file));
    }
    verifyLogs(logs);
    verifyManifest(LogFile.ofManifest(currentManifest(database)));
  }

  /** Verifies the list of files of a checkpoint. It was written whole, so no crash can have torn it. */
  static void verifyWhole(Path manifest) throws IOException {
    LogFile records = LogFile.ofManifest(manifest);
    long end = records.endOfValidRecords();
    if (end < Files.size(manifest)) {
      throw corrupted(records, end);
    }
  }

  private static void verifyLogs(List<LogFile> logs) {
    OptionalLong sequence = OptionalLong.empty();
    for (int i = 0; i < logs.size(); i++) {
      LogFile log = logs.get(i);
      long end = log.endOfValidRecords();
      OptionalLong sequenceAfter = log.sequenceAfter(end);
      sequence = sequenceAfter.isPresent() ? sequenceAfter : sequence;
      verify(log, end, sequence, firstSequence(logs.subList(i + 1, logs.size())));
    }
  }

  /** The sequence number of the first write in these logs; empty if there is none. */
  private static OptionalLong firstSequence(List<LogFile> logs) {
    return logs.stream().map(LogFile::firstSequence).flatMapToLong(OptionalLong::stream).findFirst();
  }

  private static void verify(LogFile log, long end, OptionalLong sequence, OptionalLong laterSequence) {
    boolean damaged = log.isRecord(end);
    boolean writesAreMissing = laterSequence.isPresent() && !laterSequence.equals(sequence);
    if ((damaged && writesAreMissing) || log.writeBeginsAfter(end)) {
      throw corrupted(log, end);
    }
    if (damaged) {
      RocksOptions.LOG.warn("{}: a crash interrupted the write at byte {}. It was not acknowledged", log.path(), end);
    }
  }

  /**
   * A list of files ends with its last record. If the rest of the file matches the checksum, the record is complete, and only its length is
   * damaged. RocksDB would consider it torn, and lose a table whose data the logs no longer contain.
   */
  private static void verifyManifest(LogFile manifest) {
    long end = manifest.endOfValidRecords();
    verify(manifest, end, OptionalLong.empty(), OptionalLong.empty());
    if (manifest.isRecordUpToTheEnd(end)) {
      throw corrupted(manifest, end);
    }
  }

  private static CorruptedDataException corrupted(LogFile log, long position) {
    return new CorruptedDataException(
        "Corrupted data in %s: the record at byte %d does not match its checksum".formatted(log.path(), position));
  }

  /** The write-ahead logs, oldest first. */
  static List<Path> logFiles(Path database) throws IOException {
    return RecordFolders.list(database).stream().filter(file -> file.getFileName().toString().matches("\\d+\\.log"))
        .sorted(Comparator.comparingLong(LogFile::numberOf)).toList();
  }

  /**
   * The list of files that the file CURRENT names.
   *
   * @throws CorruptedDataException one of the two is missing, or CURRENT is damaged
   */
  static Path currentManifest(Path database) throws IOException {
    Path current = database.resolve("CURRENT");
    if (Files.notExists(current)) {
      throw new CorruptedDataException("The file %s is missing".formatted(current));
    }
    String line = Files.readString(current, StandardCharsets.ISO_8859_1);
    if (!line.matches("MANIFEST-\\d{1,18}\n")) {
      throw new CorruptedDataException("The file %s is damaged: it does not name a list of files".formatted(current));
    }
    Path manifest = database.resolve(line.strip());
    if (Files.notExists(manifest)) {
      throw new CorruptedDataException("The file %s is missing, or %s is damaged".formatted(manifest, current));
    }
    return manifest;
  }
}
