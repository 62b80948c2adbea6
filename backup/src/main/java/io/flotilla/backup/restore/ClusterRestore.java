package io.flotilla.backup.restore;

import io.flotilla.backup.BackupSummary;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.calls.ClusterCalls;
import io.flotilla.backup.calls.PartCalls;
import io.flotilla.backup.contents.Contents;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.order.PartLoader;
import io.flotilla.backup.order.Restoring;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandContext;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Restores a backup into an empty cluster, or one of its protocols into a cluster that has other data. */
public record ClusterRestore(ClusterCalls calls, VerifiedBackup backup, CommandContext context) {
  /** {@code revision} is that at which the keys continue. */
  public record Restored(Contents contents, long revision, long lostVersions) {
    public String describe() {
      return "Restored %s%s. The cluster continues at revision %s.".formatted(contents.describe(),
          lostVersions == 0 ? "" : ", except for " + Quantities.count(lostVersions, "lost object"), revision);
    }
  }

  /** Opens the nodes that await a restore. */
  private record Opening(PartCalls calls) implements PartLoader {
    @Override
    public void finish() throws IOException {
      calls.open();
    }
  }

  /**
   * The keys are staged last, because that cannot be given up. They finish last, so until all is there, the same command
   * continues the restore.
   */
  public Restored run() throws IOException, InterruptedException {
    Contents contents = backup.contents();
    Parts.sayWhatIsLacking(backup.header(), context);
    requireNoOtherRestore();
    PartCalls.Cluster cluster = calls.parts().cluster();
    KeyLoader keys = new KeyLoader(calls.keys(), backup, context);
    FileLoader files = new FileLoader(calls.parts(), cluster, backup, context);
    List<PartLoader> parts = new ArrayList<>();
    if (contents.has(Parts.ETCD)) {
      parts.add(new EtcdLoader(calls.etcd(), backup, true, context));
    }
    if (contents.has(Parts.TREE)) {
      parts.add(new TreeLoader(calls.tree(), backup, keys::canContinue, context));
    }
    parts.add(keys);
    for (String part : contents.parts()) {
      parts.add(part.equals(Parts.FILES) ? files : new RecordLoader(part, calls.parts(), cluster, backup, context));
    }
    parts.add(new Opening(calls.parts()));
    Restoring.run(parts);
    return new Restored(contents, keys.revision(), files.lostVersions());
  }

  public BackupSummary runOnlyTree() throws IOException, InterruptedException {
    return runOnly(Parts.TREE, "ZooKeeper tree", new TreeLoader(calls.tree(), backup, () -> false, context));
  }

  public BackupSummary runOnlyEtcd() throws IOException, InterruptedException {
    return runOnly(Parts.ETCD, "keys of etcd", new EtcdLoader(calls.etcd(), backup, false, context));
  }

  private BackupSummary runOnly(String part, String noun, PartLoader loader) throws IOException, InterruptedException {
    if (!backup.contents().has(part)) {
      throw new BadFileException("the backup has no " + noun);
    }
    requireNoOtherRestore();
    Restoring.run(List.of(loader));
    return backup.summary();
  }

  /** Comes first. Otherwise the parts of the unfinished restore would be taken for the data of clients. */
  private void requireNoOtherRestore() throws IOException {
    Optional<String> other = calls.keys().unfinished().filter(sha256 -> !sha256.equals(backup.summary().sha256()));
    if (other.isPresent()) {
      String source = backup.source().idOf(other.get()).map(id -> "--backup " + id).orElse("the backup whose SHA-256 is " + other.get());
      throw new CommandFailedException("the restore of another backup is unfinished, so nothing was changed. Continue it with %s. %s"
          .formatted(source, VerifiedBackup.GIVE_UP));
    }
  }
}
