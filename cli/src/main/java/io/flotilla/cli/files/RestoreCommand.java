package io.flotilla.cli.files;

import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.cli.files.VersionCalls.ListedVersion;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.ParallelTasks;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.OffsetDateTime;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla files restore}: adds a copy of an old version, so it destroys nothing. */
@Command(name = "restore", description = "Makes old versions current again. By default, it restores deleted objects.")
final class RestoreCommand implements Callable<Integer> {
  private static final int AT_ONCE = 16;

  @Parameters(paramLabel = "s3://BUCKET/KEY", converter = S3Url.Converter.class, description = "the object or folder")
  private S3Url url;

  @Option(names = {"-r", "--recursive"}, description = "restore all objects in this folder or bucket")
  private boolean isRecursive;

  @Option(names = "--id", paramLabel = "VERSION", description = "the version, as 'files ls --versions' shows it")
  private String id;

  @Option(names = "--at", paramLabel = "TIME", description = "the versions that were current at the end of this second, "
      + "such as 2027-01-31T09:30:00Z. Objects that did not exist then stay")
  private OffsetDateTime at;

  @Mixin
  private S3Options options;

  @Spec
  private CommandSpec spec;

  private final AtomicLong restored = new AtomicLong();
  private final Queue<S3Url> changed = new ConcurrentLinkedQueue<>();
  /** The newest version of the key that the listing has reached. */
  private ListedVersion current;
  private boolean isKeyDecided;
  private long decidedKeys;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (id != null && (isRecursive || at != null)) {
      throw new CommandLine.ParameterException(spec.commandLine(),
          "--id names one version: it cannot be used with --recursive or --at");
    }
    return options.run(store -> restore(store.versions(), spec.commandLine().getErr()));
  }

  private void restore(VersionCalls versions, PrintWriter err) throws IOException, InterruptedException {
    if (!versions.status(url).equals(VersionCalls.ENABLED)) {
      throw new CommandFailedException(("%s: versioning must be enabled. Otherwise a restore would destroy the current version. "
          + "See 'flotilla files versioning'").formatted(url.withKey("")));
    }
    try (ProgressDisplay progress =
        new ProgressDisplay(err, "restoring", Progress.Unit.KEYS, Progress.UNKNOWN);
        ParallelTasks tasks = new ParallelTasks(AT_ONCE)) {
      versions.list(isRecursive ? url.asFolder() : url, isRecursive, row -> {
        if (row instanceof ListedVersion version && (isRecursive || version.url().equals(url)) && mustRestore(version)) {
          ListedVersion replaced = current;
          tasks.start(() -> note(version.url(), versions.restore(version, replaced)));
          progress.advance(1);
        }
      });
      tasks.awaitAll();
    }
    report(err);
  }

  /** The first version of each key that fits the options decides. */
  private boolean mustRestore(ListedVersion version) {
    if (current == null || !current.url().equals(version.url())) {
      current = version;
      isKeyDecided = false;
    }
    if (isKeyDecided || !fits(version)) {
      return false;
    }
    isKeyDecided = true;
    decidedKeys += version.object().isPresent() ? 1 : 0;
    return version.object().isPresent() && !version.equals(current);
  }

  private boolean fits(ListedVersion version) {
    if (id != null) {
      return version.id().equals(id);
    }
    return at == null ? version.object().isPresent() : !version.modified().isAfter(at.toInstant());
  }

  private void note(S3Url key, boolean isRestored) {
    if (isRestored) {
      restored.incrementAndGet();
    } else {
      changed.add(key);
    }
  }

  private void report(PrintWriter err) {
    if (decidedKeys == 0) {
      throw new CommandFailedException(url
          + (current == null ? ": there is no such object or version. For a folder, use --recursive"
          : ": no version fits, or it is a delete marker. 'flotilla files ls --versions' shows them"));
    }
    long unchanged = decidedKeys - restored.get() - changed.size();
    String hint = id == null && at == null ? " not deleted; --id or --at chooses an older version" : " already current";
    err.println("restored " + Quantities.count(restored.get(), "object") + (unchanged == 0 ? "" : "; " + unchanged + hint));
    if (!changed.isEmpty()) {
      throw new CommandFailedException("%s was written while this command ran, so it stays (%s in all)"
          .formatted(changed.peek(), Quantities.count(changed.size(), "object")));
    }
  }
}
