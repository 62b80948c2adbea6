package io.flotilla.cli.files;

import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.cli.files.StoreCalls.ListedObject;
import io.flotilla.text.Quantities;
import io.flotilla.work.ParallelTasks;
import io.flotilla.work.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla files rm}. */
@Command(name = "rm", description =
    "Deletes an object, or all objects in a folder. A bucket with versioning keeps them as old versions.")
final class RmCommand implements Callable<Integer> {
  static final int AT_ONCE = 32;

  @Parameters(paramLabel = "s3://BUCKET/KEY", converter = S3Url.Converter.class, description = "the object or folder")
  private S3Url url;

  @Option(names = {"-r", "--recursive"}, description = "delete all objects in this folder or bucket")
  private boolean isRecursive;

  @Mixin
  private S3Options options;

  @Spec
  private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    PrintWriter err = spec.commandLine().getErr();
    return options.run(store -> deleteAll(store, isRecursive ? store.objectsIn(url, err) : List.of(store.describe(url)), err));
  }

  /** Sends a request for each object, because the XML of DeleteObjects cannot carry every key. */
  static void deleteAll(StoreCalls store, List<ListedObject> objects, PrintWriter err) throws IOException, InterruptedException {
    Queue<S3Url> changed = new ConcurrentLinkedQueue<>();
    try (ProgressDisplay progress = new ProgressDisplay(err, "deleting", Progress.Unit.KEYS, objects.size());
        ParallelTasks tasks = new ParallelTasks(AT_ONCE)) {
      for (ListedObject object : objects) {
        tasks.start(() -> {
          if (!store.maybeDelete(object)) {
            changed.add(object.url());
          }
        });
        progress.advance(1);
      }
      tasks.awaitAll();
    }
    err.println("deleted " + Quantities.count(objects.size() - changed.size(), "object"));
    if (!changed.isEmpty()) {
      throw new IOException("%s was written while this command ran, so it stays (%s in all)"
          .formatted(changed.peek(), Quantities.count(changed.size(), "object")));
    }
  }
}
