package io.flotilla.cli.files;

import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.text.Printable;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.ParallelTasks;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/** The copies of one command. A problem with one file or object is reported, and the others are still copied. */
final class CopyBatch {
  private static final int AT_ONCE = 8;

  /** Copies one file or object, and reports the bytes as they are done. */
  interface Action {
    void run(LongConsumer progress) throws IOException, InterruptedException;
  }

  private record Item(long size, Action action) {}

  private final List<Item> items = new ArrayList<>();
  private final PrintWriter err;
  private long bytes;
  private int copied;
  private int failed;

  CopyBatch(PrintWriter err) {
    this.err = err;
  }

  /** {@code size} may be {@link ProgressDisplay#UNKNOWN} if this is the only copy. */
  void add(long size, Action action) {
    items.add(new Item(size, action));
  }

  synchronized void onFailure(IOException failure) {
    failed++;
    err.println(failure instanceof FileSystemException file ? Printable.line(CommandFailedException.describe(file))
        : failure.getMessage());
  }

  /** Returns a summary. Large copies run one at a time, because each needs memory for several parts. */
  String run() throws IOException, InterruptedException {
    long total = items.stream().mapToLong(Item::size).sum();
    try (ProgressDisplay progress = new ProgressDisplay(err, "copying", Progress.Unit.BYTES, total);
        ParallelTasks tasks = new ParallelTasks(AT_ONCE)) {
      for (Item item : items) {
        if (item.size() < PartSizes.MIN_MIB << 20) {
          tasks.start(() -> copy(item, progress));
        } else {
          copy(item, progress);
        }
      }
      tasks.awaitAll();
    }
    return summary();
  }

  private void copy(Item item, ProgressDisplay progress) throws IOException, InterruptedException {
    try {
      item.action().run(count -> onProgress(progress, count));
      onCopied();
    } catch (FileSystemException | UnreadableObject failure) {
      onFailure(failure);
    } catch (StoreRefusal refusal) {
      if (!refusal.isAboutOneObject()) {
        throw refusal;
      }
      onFailure(refusal);
    }
  }

  private synchronized void onProgress(ProgressDisplay progress, long count) {
    bytes += count;
    progress.advance(count);
  }

  private synchronized void onCopied() {
    copied++;
  }

  private synchronized String summary() {
    String done = "copied " + Quantities.count(copied, "object");
    if (failed > 0) {
      throw new CommandFailedException("%s; %s failed".formatted(done, failed));
    }
    return done + ", " + Quantities.bytes(bytes);
  }
}
