package io.flotilla.cli.files;

import io.flotilla.cli.common.CommandFailedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla files rb}. */
@Command(name = "rb", description = "Deletes a bucket. It must be empty, unless --force is given.")
final class RbCommand implements Callable<Integer> {
  @Parameters(paramLabel = "s3://BUCKET", converter = S3Url.BucketConverter.class, description = "the bucket")
  private S3Url bucket;

  @Option(names = "--force", description = "first delete all its objects")
  private boolean isForced;

  @Mixin
  private S3Options options;

  @Spec
  private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    return options.run(this::delete);
  }

  private void delete(StoreCalls store) throws IOException, InterruptedException {
    PrintWriter err = spec.commandLine().getErr();
    if (isForced) {
      RmCommand.deleteAll(store, store.objectsIn(bucket, err), err);
    }
    try {
      store.deleteBucket(bucket);
    } catch (StoreRefusal refusal) {
      if (!isForced && refusal.hasCode("BucketNotEmpty")) {
        throw new CommandFailedException(bucket + " is not empty: --force also deletes its objects", refusal);
      }
      throw refusal;
    }
    err.println("deleted " + bucket);
  }
}
