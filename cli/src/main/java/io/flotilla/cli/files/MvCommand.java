package io.flotilla.cli.files;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla files mv}. */
@Command(name = "mv", description = "Renames an object or a whole folder within its bucket, atomically.",
    footer = {"", "Examples:", "  flotilla files mv s3://docs/draft.pdf s3://docs/2027/report.pdf",
      "  flotilla files mv s3://docs/staging/ s3://docs/published/"})
final class MvCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "SOURCE", converter = S3Url.Converter.class, description = "s3://BUCKET/KEY or s3://BUCKET/FOLDER/")
  private S3Url source;

  @Parameters(index = "1", paramLabel = "TARGET", converter = S3Url.Converter.class,
      description = "the new name, which must not exist; after a slash, an object keeps its name")
  private S3Url target;

  @Option(names = {"-r", "--recursive"}, description = "SOURCE is a folder, even without a final slash")
  private boolean isRecursive;

  @Option(names = {"-f", "--force"}, description = "replace an object that has the new name; a folder is never replaced")
  private boolean mayReplace;

  @Spec
  private CommandSpec spec;

  @Mixin
  private S3Options options;

  @Override
  public Integer call() throws IOException, InterruptedException {
    S3Url from = isRecursive ? source.asFolder() : source;
    S3Url to = newNameOf(from);
    options.require(from.bucket().equals(to.bucket()), "SOURCE and TARGET must be in one bucket; otherwise use cp or snapshot, and then rm");
    options.require(!from.key().isEmpty() && !to.key().isEmpty(), "a whole bucket cannot be renamed, or be a folder's new name");
    options.require(!from.equals(to), from + " is both the source and the target");
    PrintWriter err = spec.commandLine().getErr();
    return options.run(store -> {
      try {
        store.extended(err).rename(from, to, mayReplace);
      } catch (StoreRefusal refusal) {
        throw explained(refusal, from, to);
      }
      err.println("renamed %s to %s".formatted(from, to));
    });
  }

  private S3Url newNameOf(S3Url from) {
    if (from.isFolder()) {
      return target.asFolder();
    }
    return target.isFolder() ? target.resolve(from.name()) : target;
  }

  private static IOException explained(StoreRefusal refusal, S3Url from, S3Url to) {
    if (refusal.hasCode("PreconditionFailed") || refusal.hasCode("FolderAlreadyExists")) {
      return new IOException(to + " already exists. " + (to.isFolder() ? "A folder needs a new name" : "To replace it, use --force"));
    }
    if (refusal.hasCode("NoSuchKey")) {
      return new IOException(from + ": there is no such " + (from.isFolder() ? "folder" : "object. For a folder, use --recursive"));
    }
    return refusal;
  }
}
