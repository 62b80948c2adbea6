package io.flotilla.cli.files;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla files mb}. */
@Command(name = "mb", description = "Creates a bucket.")
final class MbCommand implements Callable<Integer> {
  @Parameters(paramLabel = "s3://BUCKET", converter = S3Url.BucketConverter.class, description = "the new bucket")
  private S3Url bucket;

  @Mixin
  private S3Options options;

  @Spec
  private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    return options.run(store -> {
      store.createBucket(bucket);
      spec.commandLine().getErr().println("created " + bucket);
    });
  }
}
