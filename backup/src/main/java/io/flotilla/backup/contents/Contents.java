package io.flotilla.backup.contents;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BackupSummary;
import io.flotilla.backup.PartRecord;
import io.flotilla.files.namespace.SavedRecord;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** What a verified backup has, or what a restore has taken from it. */
public record Contents(BackupSummary summary, FileTally files, Set<String> leftOut) {
  /** Sees the records of the files. */
  public interface FileRecords {
    void accept(SavedRecord record) throws IOException;
  }

  /** Reads the records of all parts, and returns the tally of the files. */
  public static FileTally readParts(BackupReader reader, FileRecords onFiles) throws IOException {
    FileTally files = new FileTally();
    for (Optional<PartRecord> next = reader.nextRecord(); next.isPresent(); next = reader.nextRecord()) {
      Optional<SavedRecord> record = FileTally.decode(next.get());
      if (record.isPresent()) {
        files.add(record.get());
        onFiles.accept(record.get());
      }
    }
    return files;
  }

  /** Reads and verifies the rest of the file. */
  public static Contents read(BackupReader reader, FileRecords onFiles) throws IOException {
    FileTally files = readParts(reader, onFiles);
    return new Contents(reader.summary(), files, Set.of());
  }

  public static boolean has(BackupHeader header, String part) {
    return switch (part) {
      case Parts.TREE -> header.treeZxid().isPresent();
      case Parts.ETCD -> header.etcdRevision().isPresent();
      default -> header.parts().contains(part);
    };
  }

  public boolean has(String part) {
    return has(summary.header(), part) && !leftOut.contains(part);
  }

  /** Those whose records are in the file, in its order. */
  public List<String> parts() {
    return summary.header().parts().stream().filter(this::has).toList();
  }

  /** Such as "2 keys (14 B), 3 registers and 1 name, from 2030-01-31T12:00:00Z". */
  public String describe() {
    return Summaries.describe(summary, has(Parts.TREE), has(Parts.ETCD),
        parts().stream().map(part -> part.equals(Parts.FILES)
        ? files.describe() : Parts.describe(part, summary.records().getOrDefault(part, 0L))).toList());
  }

  public ObjectNode toJson() {
    ObjectNode json = Summaries.jsonOf(summary).remove(leftOut);
    if (has(Parts.FILES)) {
      json.set(Parts.FILES, files.toJson());
    }
    parts().forEach(json.putArray("parts")::add);
    summary.header().lacks().forEach(json.putArray("lacks")::add);
    return json;
  }
}
