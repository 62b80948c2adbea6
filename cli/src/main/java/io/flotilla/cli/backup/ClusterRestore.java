package io.flotilla.cli.backup;

import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.KeyLines;
import io.flotilla.backup.PartRecord;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.cli.common.Retries;
import io.flotilla.cli.etcd.RemoteEtcd;
import io.flotilla.cli.zookeeper.RemoteTree;
import io.flotilla.kv.SavedKey;
import io.flotilla.kv.backup.Outline;
import io.flotilla.kv.backup.Restores;
import io.flotilla.terminal.Interruption;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.ParallelTasks;
import io.flotilla.work.Progress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Restores a whole backup into an empty cluster. It verifies the file, and then reads it again for each of its parts. */
final class ClusterRestore {
  static final Duration ANSWER_LIMIT = Duration.ofSeconds(50);

  private static final String GIVE_UP =
      "To give it up, stop the nodes, delete their data folders, and restore into a new cluster.";
  private static final int PAGE_BYTES = 1 << 20;

  /** Each register and S3 key costs a round of consensus, and a request must end in time. */
  private static final int PAGE_RECORDS = 256;

  record Verified(Contents contents, Outline outline) {}

  record Restored(Contents contents, long revision, long lostVersions) {
    String describe() {
      return "Restored %s%s. The cluster continues at revision %s.".formatted(contents.describe(),
          lostVersions == 0 ? "" : ", except for " + Quantities.count(lostVersions, "lost object"), revision);
    }
  }

  private final EndpointOptions endpoints;
  private final OpenedBackup backup;
  private final RestoreOptions options;
  private final PrintWriter err;
  private final RestoreApi keys;
  private final PartsApi parts;

  ClusterRestore(EndpointOptions endpoints, OpenedBackup backup, RestoreOptions options, PrintWriter err)
      throws IOException {
    this.endpoints = endpoints;
    this.backup = backup;
    this.options = options;
    this.err = err;
    Retries nodes = new Retries(endpoints.open(ANSWER_LIMIT), Retries.USUAL_LIMIT, err);
    this.keys = new RestoreApi(nodes);
    this.parts = new PartsApi(nodes);
  }

  static Verified verify(OpenedBackup backup, RestoreOptions options, PrintWriter err) throws IOException {
    try (ProgressDisplay progress = ProgressDisplay.ofFile(err, "verifying", backup.path());
        BackupReader reader = BackupReader.open(progress.counting(InputFile.open(backup.path())))) {
      FileTally files = Contents.readParts(reader, _ -> { });
      Outline.Builder outline = new Outline.Builder();
      for (Optional<SavedKey> saved = reader.next(); saved.isPresent(); saved = reader.next()) {
        outline.add(saved.get());
      }
      Set<String> leftOut = new TreeSet<>(options.without);
      if (!options.withTokens) {
        leftOut.add(Parts.S3_KEYS);
      }
      return new Verified(new Contents(reader.summary(), files, leftOut),
          outline.build(reader.summary().sha256(), reader.header().time(), reader.header().revision()));
    }
  }

  /** Verifies the file for the restore of a whole cluster, and looks for the bytes of its objects. */
  static Verified verifyWhole(OpenedBackup backup, RestoreOptions options, PrintWriter err) throws IOException {
    Verified verified = verify(backup, options, err);
    if (verified.contents.has(Parts.FILES) && backup.packs().isPresent()) {
      backup.requireFiles(!options.acceptsLoss, err);
    }
    return verified;
  }

  /** Call this first. Otherwise the parts of the unfinished restore would be taken for the data of clients. */
  void requireNoOtherRestore(Contents contents) throws IOException {
    Optional<String> other = keys.unfinished().filter(sha256 -> !sha256.equals(contents.summary().sha256()));
    if (other.isPresent()) {
      String source = backup.idOf(other.get()).map(id -> "--backup " + id).orElse("the backup whose SHA-256 is " + other.get());
      throw new CommandFailedException(
          "the restore of another backup is unfinished, so nothing was changed. Continue it with %s. %s".formatted(source, GIVE_UP));
    }
  }

  /** The keys are opened last. So until all is there, the same command continues the restore. */
  Restored run(Verified verified) throws IOException, InterruptedException {
    Contents contents = verified.contents;
    Parts.sayWhatIsLacking(contents.summary().header(), err);
    requireNoOtherRestore(contents);
    Optional<PartsApi.Cluster> cluster = parts.cluster();
    for (String part : contents.parts()) {
      requireRoomFor(part, contents, cluster);
    }
    Restores.Begun begun = begin(verified);
    byte[] names = loadKeys(begun, verified.outline);
    if (contents.summary().names() > 0) {
      addNames(names);
    }
    long lostVersions = 0;
    for (String part : contents.parts()) {
      try {
        if (part.equals(Parts.FILES)) {
          lostVersions = loadFiles(contents);
        } else {
          loadPart(part, contents);
        }
      } catch (CommandFailedException failure) {
        throw new CommandFailedException("%s\nThe restore has stopped in %s. The same command continues it. %s%s"
            .formatted(failure.getMessage(), Parts.describe(part), GIVE_UP,
                backup.packs().isPresent() ? " There, --backup can choose another backup." : ""), failure);
      }
    }
    if (cluster.isPresent()) {
      parts.open();
    }
    return new Restored(contents, keys.finish(begun.id(), verified.outline.keys()), lostVersions);
  }

  private void requireRoomFor(String part, Contents contents, Optional<PartsApi.Cluster> cluster) throws IOException {
    String orElse = ", or leave that part out with --without " + part + ". Nothing was changed";
    String subject = "the backup has " + Parts.describe(part);
    if (cluster.isEmpty()) {
      throw new CommandFailedException(subject + ", which needs a cluster at level 3: finish its upgrade" + orElse);
    }
    if (part.equals(Parts.FILES) && backup.packs().isEmpty()) {
      throw new CommandFailedException(subject + ", whose bytes are in a repository: name that instead of this file"
          + orElse);
    }
    if (!cluster.get().hasData().containsKey(part)) {
      throw new CommandFailedException(subject
          + (part.equals(Parts.FILES) ? ", but the cluster has no file store: start it with --files"
          : ", but the cluster lacks it: start the program that has it") + orElse);
    }
    if (Parts.isMachine(part)) {
      try {
        var _ = new PartLoad(parts, part, contents.summary().sha256(), List.of());
      } catch (CommandFailedException refused) {
        throw new CommandFailedException(refused.getMessage() + orElse, refused);
      }
    }
  }

  private Restores.Begun begin(Verified verified) throws IOException, InterruptedException {
    Outline outline = verified.outline;
    TreeRestore.Step<Restores.Begun> begin = () -> announce(keys.begin(outline));
    // A cluster is still empty after a restore without keys, so it would begin that restore again.
    TreeRestore.Step<Optional<Restores.Begun>> continuation =
        () -> outline.keys() > 0 ? Optional.of(begin.run()) : keys.resume(outline).map(this::announce);
    Contents contents = verified.contents;
    TreeRestore.Step<Restores.Begun> withTree = contents.has(Parts.TREE)
        ? () -> tree(contents).around(begin, continuation)
        : begin;
    return Interruption.reaching(() -> contents.has(Parts.ETCD) ? etcd(contents).around(withTree) : withTree.run());
  }

  private Restores.Begun announce(Restores.Begun begun) {
    say(begun.loadedKeys() > 0 ? "Continuing after %s.".formatted(Quantities.count(begun.loadedKeys(), "key"))
        : "The cluster is closed until the restore ends. If it is stopped, repeat this command.");
    return begun;
  }

  EtcdRestore etcd(Contents contents) throws IOException {
    return new EtcdRestore(new RemoteEtcd(endpoints, err), backup.path(), contents.summary(), this::say);
  }

  TreeRestore tree(Contents contents) throws IOException {
    return new TreeRestore(new RemoteTree(endpoints, err), backup.path(), contents.summary(), this::say);
  }

  /** Reads the next page while the cluster loads one. Returns the lines of the names. */
  private byte[] loadKeys(Restores.Begun begun, Outline outline) throws IOException, InterruptedException {
    try (BackupReader reader = backup.read(); ParallelTasks loading = new ParallelTasks(2);
        ProgressDisplay progress = new ProgressDisplay(err, "restoring", Progress.Unit.KEYS, outline.keys())) {
      ByteArrayOutputStream page = new ByteArrayOutputStream();
      long read = 0;
      for (Optional<SavedKey> saved = reader.next(); saved.isPresent(); saved = reader.next()) {
        if (++read > begun.loadedKeys()) {
          page.writeBytes(KeyLines.write(saved.get()));
        }
        if (page.size() >= PAGE_BYTES || (read == outline.keys() && page.size() > 0)) {
          byte[] lines = page.toByteArray();
          loading.awaitAll();
          loading.start(() -> keys.load(begun.id(), lines));
          page.reset();
        }
        progress.advance(1);
      }
      loading.awaitAll();
      if (!reader.summary().sha256().equals(outline.sha256())) {
        throw new BadFileException("it has changed since it was verified; restore it into a new cluster");
      }
      return reader.accessLines(options.withTokens);
    }
  }

  private void addNames(byte[] lines) throws IOException {
    List<String> differing = keys.addNames(lines);
    if (!differing.isEmpty()) {
      say("These names exist with other permissions, so they stay as they are: %s."
          .formatted(String.join(", ", differing)));
    }
    if (!options.withTokens) {
      say("The backup's tokens are left out, because --tokens is not given. Create new ones with 'flotilla access'.");
    }
  }

  /** Returns the number of lost objects. */
  private long loadFiles(Contents contents) throws IOException, InterruptedException {
    try (BucketRestore buckets =
        new BucketRestore(parts, backup.packs().orElseThrow(), Optional::of, contents.files(), options.acceptsLoss, err)) {
      buckets.run(backup);
      return buckets.lostVersions();
    }
  }

  private void loadPart(String part, Contents contents) throws IOException {
    PartLoad load = new PartLoad(parts, part, contents.summary().sha256(), List.of());
    try (BackupReader reader = backup.read();
        ProgressDisplay progress =
            new ProgressDisplay(err, "restoring " + part, Progress.Unit.BYTES, Progress.UNKNOWN)) {
      List<byte[]> page = new ArrayList<>();
      long bytes = 0;
      for (Optional<PartRecord> next = reader.nextRecord(); next.isPresent(); next = reader.nextRecord()) {
        if (next.get().part().equals(part) && !load.skipsNext()) {
          page.add(next.get().data());
          bytes += page.getLast().length;
          progress.advance(page.getLast().length);
        }
        if (bytes >= PartLoad.PAGE_BYTES || page.size() == PAGE_RECORDS) {
          load.send(page, false);
          page.clear();
          bytes = 0;
        }
      }
      load.send(page, true);
    }
  }

  private void say(String line) {
    err.println(line);
    err.flush();
  }
}
