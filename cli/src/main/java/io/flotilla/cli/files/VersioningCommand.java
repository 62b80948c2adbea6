package io.flotilla.cli.files;

import io.flotilla.text.Printable;
import java.io.IOException;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla files versioning}. */
@Command(name = "versioning", description = "Shows whether a bucket keeps old versions, or changes that.")
final class VersioningCommand implements Callable<Integer> {
  @Parameters(paramLabel = "s3://BUCKET", converter = S3Url.BucketConverter.class, description = "the bucket")
  private S3Url bucket;

  @ArgGroup
  private Change change;

  @Mixin
  private S3Options options;

  @Spec
  private CommandSpec spec;

  private static final class Change {
    @Option(names = "--enable", arity = "0",
        description = "keep each version that is replaced or deleted. From then on, the bucket "
        + "refuses appends and the rename of single objects")
    private boolean enables;

    @Option(names = "--suspend", arity = "0", description = "stop keeping old versions. The existing ones stay")
    private boolean suspends;

    String status() {
      return suspends && !enables ? VersionCalls.SUSPENDED : VersionCalls.ENABLED;
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    return options.run(store -> {
      if (change != null) {
        store.versions().setStatus(bucket, change.status());
      }
      String status = store.versions().status(bucket);
      spec.commandLine().getOut().println(status.isEmpty() ? "off" : Printable.line(status.toLowerCase(Locale.ROOT)));
    });
  }
}
