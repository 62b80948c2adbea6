package io.flotilla.backup.restore;

import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.KeyLines;
import io.flotilla.backup.calls.KeyCalls;
import io.flotilla.backup.order.PartLoader;
import io.flotilla.kv.SavedKey;
import io.flotilla.kv.backup.Restores;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandContext;
import io.flotilla.work.ParallelTasks;
import io.flotilla.work.Progress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Closes the groups, loads the keys and the names, and opens the groups. Until then, the restore is unfinished. */
final class KeyLoader implements PartLoader {
  private static final int PAGE_BYTES = 1 << 20;

  private final KeyCalls keys;
  private final VerifiedBackup backup;
  private final CommandContext context;
  private Optional<Restores.Begun> begun = Optional.empty();
  private long revision;

  KeyLoader(KeyCalls keys, VerifiedBackup backup, CommandContext context) {
    this.keys = keys;
    this.backup = backup;
    this.context = context;
  }

  /** A cluster is still empty after a restore without keys, so it would begin that restore again. */
  boolean canContinue() throws IOException {
    if (backup.outline().keys() > 0) {
      return true;
    }
    begun = keys.resume(backup.outline());
    return begun.isPresent();
  }

  @Override
  public void stage() throws IOException {
    if (begun.isEmpty()) {
      begun = Optional.of(keys.begin(backup.outline()));
    }
    long loadedKeys = begun.get().loadedKeys();
    context.say(loadedKeys > 0 ? "Continuing after %s.".formatted(Quantities.count(loadedKeys, "key"))
        : "The cluster is closed until the restore completes. If it is stopped, rerun this command.");
  }

  @Override
  public void load() throws IOException, InterruptedException {
    try (BackupReader reader = backup.source().read()) {
      loadKeys(reader, begun.orElseThrow());
      if (!reader.summary().sha256().equals(backup.summary().sha256())) {
        throw new BadFileException("it has changed since it was verified; restore it into a new cluster");
      }
      if (backup.summary().names() > 0) {
        addNames(reader.accessLines(backup.options().withTokens()));
      }
    }
  }

  /** Reads the next page while the cluster loads one. */
  private void loadKeys(BackupReader reader, Restores.Begun restore) throws IOException, InterruptedException {
    long total = backup.outline().keys();
    try (ParallelTasks loading = context.tasks(2); Progress progress = context.progress("restoring", Progress.Unit.KEYS, total)) {
      ByteArrayOutputStream page = new ByteArrayOutputStream();
      long read = 0;
      for (Optional<SavedKey> saved = reader.next(); saved.isPresent(); saved = reader.next()) {
        if (++read > restore.loadedKeys()) {
          page.writeBytes(KeyLines.write(saved.get()));
        }
        if (page.size() >= PAGE_BYTES || (read == total && page.size() > 0)) {
          byte[] lines = page.toByteArray();
          loading.awaitAll();
          loading.start(() -> keys.load(restore.id(), lines));
          page.reset();
        }
        progress.advance(1);
      }
      loading.awaitAll();
    }
  }

  private void addNames(byte[] lines) throws IOException {
    List<String> differing = keys.addNames(lines);
    if (!differing.isEmpty()) {
      context.say("These users exist with other permissions, so they stay as they are: %s.".formatted(String.join(", ", differing)));
    }
    if (!backup.options().withTokens()) {
      context.say("The backup's tokens are left out, because --tokens is not given. Create new ones with 'flotilla access'.");
    }
  }

  @Override
  public void finish() throws IOException {
    revision = keys.finish(begun.orElseThrow().id(), backup.outline().keys());
  }

  /** That at which the groups continue, once they are open. */
  long revision() {
    return revision;
  }
}
