package io.flotilla.persistence.rocksdb;

import io.flotilla.os.DurableFiles;
import io.flotilla.persistence.CorruptedDataException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The size and the CRC32C of each file in a snapshot's folder. RocksDB's own checks are not enough: it takes a damaged end of its
 * list of files for an interrupted write, and opens older records.
 *
 * <p>They are stored in the same folder, so they travel with the snapshot. The file has a {@link Checksum}, and then a line
 * {@code NAME SIZE CRC} for each other file. RocksDB ignores it. So release 1.0.0, which does not write it, still reads the snapshot.
 */
final class SnapshotChecksums {
  static final String FILE = "CHECKSUMS";
  static final SnapshotChecksums NONE = new SnapshotChecksums(Map.of());

  private static final byte[] KEY = FILE.getBytes(StandardCharsets.US_ASCII);
  private static final int READ_BYTES = 64 << 10;
  private static final Pattern LINE = Pattern.compile("([A-Za-z0-9][A-Za-z0-9.-]*) ([0-9]{1,18}) ([0-9a-f]{8})");

  private record Sum(long sizeBytes, long crc) {}

  private final Map<String, Sum> byName;

  private SnapshotChecksums(Map<String, Sum> byName) {
    this.byName = byName;
  }

  /**
   * Adds the file to a new checkpoint, durably.
   *
   * @param former those of an earlier checkpoint of the same database. Its tables have not changed, so they are not read again
   */
  static SnapshotChecksums write(Path folder, SnapshotChecksums former) throws IOException {
    Map<String, Sum> sums = new TreeMap<>();
    for (Path file : RecordFolders.list(folder)) {
      String name = file.getFileName().toString();
      boolean isKnown = RecordFolders.isTable(file) && former.byName.containsKey(name);
      sums.put(name, isKnown ? former.byName.get(name) : new Sum(Files.size(file), crcOf(file)));
    }
    StringBuilder text = new StringBuilder();
    sums.forEach((name, sum) -> text.append("%s %s %08x\n".formatted(name, sum.sizeBytes, sum.crc)));
    DurableFiles.write(folder.resolve(FILE), Checksum.add(KEY, text.toString().getBytes(StandardCharsets.US_ASCII)));
    return new SnapshotChecksums(sums);
  }

  /**
   * Empty if the snapshot has no such file.
   *
   * @throws CorruptedDataException the file is damaged
   */
  static Optional<SnapshotChecksums> read(Path folder) throws IOException {
    Path file = folder.resolve(FILE);
    if (Files.notExists(file)) {
      return Optional.empty();
    }
    String text = new String(Checksum.verify(file::toString, KEY, Files.readAllBytes(file)), StandardCharsets.US_ASCII);
    Map<String, Sum> sums = new TreeMap<>();
    for (String line : text.lines().toList()) {
      Matcher parts = LINE.matcher(line);
      if (!parts.matches()) {
        throw damaged(file, "a line does not have a name, a size and a checksum");
      }
      sums.put(parts.group(1), new Sum(Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3), 16)));
    }
    return Optional.of(new SnapshotChecksums(sums));
  }

  /**
   * Checks the sizes of all files, and the content of all but the tables. These may have many gigabytes, and each of their blocks is
   * verified when it is read.
   *
   * @throws CorruptedDataException a file is missing or damaged
   */
  void verifyQuickly(Path folder) throws IOException {
    for (Map.Entry<String, Sum> entry : byName.entrySet()) {
      Path file = folder.resolve(entry.getKey());
      if (Files.notExists(file)) {
        throw new CorruptedDataException("The file %s is missing".formatted(file));
      }
      if (Files.size(file) != entry.getValue().sizeBytes) {
        throw damaged(file, "it has %d bytes instead of %d".formatted(Files.size(file), entry.getValue().sizeBytes));
      }
      if (!RecordFolders.isTable(file)) {
        verifyContent(file, entry.getValue());
      }
    }
  }

  /** Checks what {@link #verifyQuickly} leaves out. */
  void verifyTables(Path folder) throws IOException {
    for (Map.Entry<String, Sum> entry : byName.entrySet()) {
      Path file = folder.resolve(entry.getKey());
      if (RecordFolders.isTable(file)) {
        verifyContent(file, entry.getValue());
      }
    }
  }

  private static void verifyContent(Path file, Sum expected) throws IOException {
    if (crcOf(file) != expected.crc) {
      throw damaged(file, "it does not match its checksum");
    }
  }

  private static long crcOf(Path file) throws IOException {
    CRC32C crc = new CRC32C();
    try (FileChannel in = FileChannel.open(file)) {
      for (ByteBuffer part = ByteBuffer.allocate(READ_BYTES); in.read(part) >= 0; part.clear()) {
        crc.update(part.flip());
      }
    }
    return crc.getValue();
  }

  private static CorruptedDataException damaged(Path file, String why) {
    return new CorruptedDataException("The file %s is damaged: %s".formatted(file, why));
  }
}
