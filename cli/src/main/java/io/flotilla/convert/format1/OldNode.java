package io.flotilla.convert.format1;

import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.rocksdb.Format1Database;
import io.flotilla.raft.BrokenInvariant;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One data folder. Its file {@code replicas} has a heading with the folder's id, and a line for each replica that
 * begins with the group's id.
 *
 * @param folderId the id with which the node has registered this folder
 * @param replicas by group
 */
record OldNode(String id, Path folder, String folderId, SortedMap<String, OldReplica> replicas) {
  private static final String REPLICAS = "replicas";
  private static final String HEADING = "flotilla-replicas 1 ";

  /** Reads from a folder. */
  interface Reading<T> {
    T run() throws IOException;
  }

  /** Verifies and opens the database of a folder. */
  static Format1Database openDatabase(Path folder) throws IOException {
    return reading(folder, () -> {
      require(folder.resolve("rocksdb").resolve("CURRENT"));
      return Format1Database.open(folder);
    });
  }

  static OldNode read(String id, Path folder, Format1Database database) throws IOException {
    return reading(folder, () -> {
      List<String> lines = Files.readAllLines(require(folder.resolve(REPLICAS)), StandardCharsets.ISO_8859_1);
      if (lines.isEmpty() || !lines.getFirst().startsWith(HEADING)) {
        throw new CorruptedDataException("its file %s does not begin with '%s'".formatted(REPLICAS, HEADING.strip()));
      }
      SortedMap<String, OldReplica> replicas = new TreeMap<>();
      for (String line : lines.subList(1, lines.size())) {
        String group = line.split(" ", -1)[0];
        database.recoveryOf("raft|%s|%s".formatted(group, id))
            .ifPresent(recovery -> replicas.put(group, OldReplica.recover(recovery)));
      }
      return new OldNode(id, folder, lines.getFirst().substring(HEADING.length()), replicas);
    });
  }

  /** Whether a replica has ever stored an entry. */
  boolean hasData() {
    return replicas.values().stream().anyMatch(replica -> replica.log().lastIndex() > 0);
  }

  /** Reports damage that the work finds with the name of the folder, and with the remedy. */
  static <T> T reading(Path folder, Reading<T> work) throws IOException {
    try {
      return work.run();
    } catch (CorruptedDataException | BrokenInvariant | UncheckedIOException | EOFException e) {
      String reason = e instanceof EOFException ? "a snapshot ends early" : e.getMessage();
      throw new IOException(("%s cannot be read: %s. If it is damaged, move it away and convert the other folders. "
          + "They must be a majority").formatted(folder, reason), e);
    }
  }

  private static Path require(Path file) {
    if (Files.notExists(file)) {
      throw new CorruptedDataException("the file %s is missing".formatted(file));
    }
    return file;
  }
}
