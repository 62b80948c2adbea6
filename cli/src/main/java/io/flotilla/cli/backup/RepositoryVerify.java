package io.flotilla.cli.backup;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupReader;
import io.flotilla.backup.contents.Contents;
import io.flotilla.backup.contents.FileTally;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.repository.DamagedException;
import io.flotilla.backup.repository.LocalFile;
import io.flotilla.backup.repository.Manifest;
import io.flotilla.backup.repository.Pack;
import io.flotilla.backup.repository.PackCheck;
import io.flotilla.backup.repository.Repository;
import io.flotilla.backup.repository.Slice;
import io.flotilla.backup.repository.SliceIndex;
import io.flotilla.cli.common.TerminalContext;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.namespace.SavedRecord;
import io.flotilla.text.Quantities;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Checks backups of a repository, and reports what is lost. */
final class RepositoryVerify {
  private final Repository repository;
  private final PackCheck packs;
  private final boolean readsPacks;
  private final boolean json;
  private final PrintWriter out;
  private final PrintWriter err;
  private Optional<BackupHeader> newest = Optional.empty();
  private String bucket = "";
  private long lostVersions;

  RepositoryVerify(Repository repository, boolean readsPacks, boolean json, PrintWriter out, PrintWriter err)
      throws IOException {
    this.repository = repository;
    this.packs = new PackCheck(repository, readsPacks, new TerminalContext(err));
    this.readsPacks = readsPacks;
    this.json = json;
    this.out = out;
    this.err = err;
  }

  /** Returns whether all of them are intact. */
  boolean run(List<String> ids) throws IOException {
    boolean isIntact = true;
    for (String id : ids) {
      lostVersions = 0;
      List<String> faults = faultsOf(id);
      isIntact &= faults.isEmpty();
      report(id, faults);
    }
    newest.ifPresent(header -> Parts.sayWhatIsLacking(header, new TerminalContext(err)));
    if (!isIntact) {
      err.println("'backup create --full' makes a backup that needs no former pack. 'backup restore --accept-loss' skips lost objects.");
    }
    return isIntact;
  }

  private List<String> faultsOf(String id) throws IOException {
    try {
      Manifest backup = repository.manifest(id);
      Map<Pack, String> bad = packs.badPacksOf(backup);
      try (LocalFile data = repository.data(backup); SliceIndex index = repository.index(backup);
          BackupReader reader = BackupReader.open(data.read())) {
        newest = Optional.of(reader.header());
        BitSet lost = bad.isEmpty() ? new BitSet() : packs.lostSlices(index, bad.keySet());
        if (!lost.isEmpty()) {
          Contents.readParts(reader, record -> reportIfLost(id, record, index, lost));
        }
      }
      return List.copyOf(bad.values());
    } catch (DamagedException damaged) {
      lostVersions = -1;
      return List.of(damaged.getMessage());
    }
  }

  private void reportIfLost(String id, SavedRecord record, SliceIndex index, BitSet lost) throws IOException {
    if (record instanceof SavedRecord.SavedBucket saved) {
      bucket = saved.name();
    } else if (record instanceof SavedRecord.SavedVersion saved) {
      for (Piece slice : saved.pieces().stream().flatMap(piece -> Slice.cut(piece).stream()).toList()) {
        int number = index.numberOf(slice);
        if (lost.get(number)) {
          reportLost(id, saved, index.get(number).pack());
          return;
        }
      }
    }
  }

  private void reportLost(String id, SavedRecord.SavedVersion saved, Pack pack) {
    lostVersions++;
    out.println(json ? JSON.createObjectNode().put("backup", id).put("bucket", bucket).put("lost", saved.key())
        .put("version", saved.version().id().toString()).put("pack", pack.name())
        : "%s has lost %s with %s".formatted(id, FileTally.nameOf(bucket, saved), pack.name()));
  }

  private void report(String id, List<String> faults) {
    if (json) {
      ObjectNode line = JSON.createObjectNode().put("backup", id).put("intact", faults.isEmpty());
      faults.forEach(line.putArray("faults")::add);
      out.println(line);
    } else if (faults.isEmpty()) {
      out.println(id + (readsPacks ? " is intact." : " has all its files."));
    } else {
      out.println("%s is damaged: %s. %s.".formatted(id, String.join("; ", faults),
          lostVersions < 0 ? "It cannot be restored whole" : "That costs " + Quantities.count(lostVersions, "object")));
    }
    out.flush();
  }
}
