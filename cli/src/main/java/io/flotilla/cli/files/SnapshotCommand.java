package io.flotilla.cli.files;

import io.flotilla.text.Quantities;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla files snapshot}. */
@Command(name = "snapshot", description = "Copies a folder or a bucket at one point in time, without copying file data.",
    footer = {"", "Changes in both buckets wait until the snapshot is complete.", "", "Example:",
      "  flotilla files snapshot s3://docs s3://history/monday/"})
final class SnapshotCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "SOURCE", converter = S3Url.Converter.class, description = "s3://BUCKET or s3://BUCKET/FOLDER")
  private S3Url source;

  @Parameters(index = "1", paramLabel = "TARGET", converter = S3Url.Converter.class,
      description = "s3://BUCKET/FOLDER; the folder must not exist")
  private S3Url target;

  @Mixin
  private S3Options options;

  @Spec
  private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    options.require(!target.key().isEmpty(), "%s: TARGET must be a new folder, such as %s".formatted(target, target.resolve("copy/")));
    PrintWriter err = spec.commandLine().getErr();
    return options.run(store -> {
      long objects = store.extended(err).snapshot(source.asFolder(), target.asFolder());
      err.println("created %s with %s".formatted(target.asFolder(), Quantities.count(objects, "object")));
    });
  }
}
