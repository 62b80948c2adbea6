package io.flotilla.cli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BackupSummary;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.KeyLines;
import io.flotilla.cli.common.CommandFailedException;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.cli.common.Quantities;
import io.flotilla.cli.common.Retries;
import io.flotilla.cli.etcd.RemoteEtcd;
import io.flotilla.cli.zookeeper.RemoteTree;
import io.flotilla.kv.SavedKey;
import io.flotilla.kv.backup.Outline;
import io.flotilla.kv.backup.Restores;
import io.flotilla.terminal.Interruption;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla backup restore}. It verifies the whole file, and then reads it again to send each of its parts. */
@Command(name = "restore", description = "Restores a backup into a running, empty cluster of any size. Needs admin.",
    footer = {"", "The cluster serves no keys until the restore has ended. If it is stopped, the same command continues it."})
final class RestoreCommand implements Callable<Integer> {
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(50);
  private static final int PAGE_BYTES = 1 << 20;

  @Spec
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Parameters(paramLabel = "FILE", description = "the backup")
  private Path file;

  @Option(names = "--tokens", description = "also restore the access tokens, even those that were revoked after the backup")
  private boolean withTokens;

  @Option(names = "--without-tree", description = "leave out ZooKeeper's tree")
  private boolean withoutTree;

  @Option(names = "--only-tree", description = "restore only ZooKeeper's tree; the cluster may have keys")
  private boolean onlyTree;

  @Option(names = "--without-etcd", description = "leave out etcd's keys")
  private boolean withoutEtcd;

  @Option(names = "--only-etcd", description = "restore only etcd's keys; the cluster may have other data")
  private boolean onlyEtcd;

  @Option(names = "--json", description = "print JSON")
  private boolean json;

  private record Verified(BackupSummary summary, Outline outline) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (onlyTree && (withoutTree || withTokens)) {
      throw new ParameterException(spec.commandLine(), "--only-tree cannot be combined with --without-tree or --tokens.");
    }
    if (onlyEtcd && (withoutEtcd || withTokens || onlyTree)) {
      throw new ParameterException(spec.commandLine(),
          "--only-etcd cannot be combined with --without-etcd, --only-tree or --tokens.");
    }
    if (InputFile.isStandardInput(file) || (Files.exists(file) && !Files.isRegularFile(file))) {
      throw new CommandFailedException(InputFile.nameOf(file) + " must be a regular file, because it is read twice");
    }
    RestoreApi cluster = new RestoreApi(new Retries(endpoints.open(ANSWER_LIMIT), Retries.USUAL_LIMIT, err()));
    try {
      Verified backup = verify();
      if (onlyTree) {
        restoreOnlyTree(backup.summary());
      } else if (onlyEtcd) {
        restoreOnlyEtcd(backup.summary());
      } else {
        restore(cluster, backup.outline(), begin(cluster, backup));
      }
      return 0;
    } catch (BadFileException bad) {
      throw new CommandFailedException(InputFile.nameOf(file) + ": " + bad.getMessage(), bad);
    }
  }

  private Restores.Begun begin(RestoreApi cluster, Verified backup) throws IOException, InterruptedException {
    Outline outline = backup.outline();
    TreeRestore.Step<Restores.Begun> begin = () -> announce(cluster.begin(outline));
    // A cluster is still empty after a restore without keys, so it would begin that restore again.
    TreeRestore.Step<Optional<Restores.Begun>> continuation =
        () -> outline.keys() > 0 ? Optional.of(begin.run()) : cluster.resume(outline).map(this::announce);
    BackupSummary summary = backup.summary();
    TreeRestore.Step<Restores.Begun> withTree = restoresTree(summary)
        ? () -> treeOf(summary).around(begin, continuation)
        : begin;
    return Interruption.reaching(() -> restoresEtcd(summary) ? etcdOf(summary).around(withTree, true) : withTree.run());
  }

  private Restores.Begun announce(Restores.Begun begun) {
    say(begun.loadedKeys() > 0 ? "Continuing after %s.".formatted(Quantities.count(begun.loadedKeys(), "key"))
        : "The cluster is closed until the restore ends. If it is stopped, repeat this command.");
    return begun;
  }

  private void restoreOnlyTree(BackupSummary summary) throws IOException, InterruptedException {
    if (!restoresTree(summary)) {
      throw new BadFileException("the backup has no ZooKeeper tree");
    }
    Interruption.reaching(() -> treeOf(summary).around(() -> summary, Optional::empty));
    spec.commandLine().getOut().println(json ? BackupFiles.jsonOf(summary).retain("time", "version", "sha256", "tree")
        : "Restored %s, from %s.".formatted(BackupFiles.describeTree(summary), BackupFiles.timeOf(summary)));
  }

  private void restoreOnlyEtcd(BackupSummary summary) throws IOException, InterruptedException {
    if (!restoresEtcd(summary)) {
      throw new BadFileException("the backup has no keys of etcd");
    }
    Interruption.reaching(() -> etcdOf(summary).around(() -> summary, false));
    spec.commandLine().getOut().println(json ? BackupFiles.jsonOf(summary).retain("time", "version", "sha256", "etcd")
        : "Restored %s, from %s.".formatted(BackupFiles.describeEtcd(summary), BackupFiles.timeOf(summary)));
  }

  private boolean restoresEtcd(BackupSummary summary) {
    return summary.header().etcdRevision().isPresent() && !withoutEtcd;
  }

  private EtcdRestore etcdOf(BackupSummary summary) throws IOException {
    return new EtcdRestore(new RemoteEtcd(endpoints, err()), file, summary, this::say);
  }

  private boolean restoresTree(BackupSummary summary) {
    return summary.header().treeZxid().isPresent() && !withoutTree;
  }

  private TreeRestore treeOf(BackupSummary summary) throws IOException {
    return new TreeRestore(new RemoteTree(endpoints, err()), file, summary, this::say);
  }

  private Verified verify() throws IOException {
    try (ProgressDisplay progress = ProgressDisplay.ofFile(err(), "verifying", file);
        BackupReader reader = BackupReader.open(progress.counting(InputFile.open(file)))) {
      Outline.Builder outline = new Outline.Builder();
      for (Optional<SavedKey> saved = reader.next(); saved.isPresent(); saved = reader.next()) {
        outline.add(saved.get());
      }
      return new Verified(reader.summary(),
          outline.build(reader.summary().sha256(), reader.header().time(), reader.header().revision()));
    }
  }

  private void restore(RestoreApi cluster, Outline outline, Restores.Begun begun) throws IOException {
    try (BackupReader reader = BackupReader.open(InputFile.open(file))) {
      load(cluster, reader, begun, outline.keys());
      if (!reader.summary().sha256().equals(outline.sha256())) {
        throw new BadFileException("it has changed since it was verified; restore it into a new cluster");
      }
      if (reader.summary().names() > 0) {
        addNames(cluster, reader.accessLines(withTokens));
      }
      print(reader.summary(), cluster.finish(begun.id(), outline.keys()));
    }
  }

  private void load(RestoreApi cluster, BackupReader reader, Restores.Begun begun, long keys) throws IOException {
    try (ProgressDisplay progress = new ProgressDisplay(err(), "restoring", ProgressDisplay.Unit.KEYS, keys)) {
      ByteArrayOutputStream page = new ByteArrayOutputStream();
      long read = 0;
      for (Optional<SavedKey> saved = reader.next(); saved.isPresent(); saved = reader.next()) {
        if (++read > begun.loadedKeys()) {
          page.writeBytes(KeyLines.write(saved.get()));
        }
        if (page.size() >= PAGE_BYTES || (read == keys && page.size() > 0)) {
          cluster.load(begun.id(), page.toByteArray());
          page.reset();
        }
        progress.advance(1);
      }
    }
  }

  private void addNames(RestoreApi cluster, byte[] lines) throws IOException {
    List<String> differing = cluster.addNames(lines);
    if (!differing.isEmpty()) {
      say("These names exist with other permissions, so they stay as they are: %s.".formatted(String.join(", ", differing)));
    }
    if (!withTokens) {
      say("The backup's tokens are left out, because --tokens is not given. Create new ones with 'flotilla access'.");
    }
  }

  private void print(BackupSummary summary, long revision) {
    ObjectNode restored = BackupFiles.jsonOf(summary).put("continuesAtRevision", revision);
    if (withoutTree) {
      restored.remove("tree");
    }
    if (withoutEtcd) {
      restored.remove("etcd");
    }
    spec.commandLine().getOut().println(json ? restored
        : "Restored %s. The cluster continues at revision %s."
            .formatted(BackupFiles.describe(summary, restoresTree(summary), restoresEtcd(summary)), revision));
  }

  private void say(String line) {
    err().println(line);
    err().flush();
  }

  private PrintWriter err() {
    return spec.commandLine().getErr();
  }
}
