package io.flotilla.cli.files;

import io.flotilla.os.UserPaths;
import io.flotilla.text.Printable;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla files append}. */
@Command(name = "append", description = "Adds one record to the end of an object, and prints the record's offset.",
    footer = {"", "The record is appended atomically and exactly once, even while others append or a node fails.",
        "An object holds at most 10,000 records.",
      "", "Example:", "  echo 'backup done' | flotilla files append - s3://logs/today.txt"})
final class AppendCommand implements Callable<Integer> {
  /** The record stays in memory, so that it can be sent again. */
  private static final int MAX_MIB = 64;

  @Parameters(index = "0", paramLabel = "FILE", description = "the record, of at most " + MAX_MIB + " MiB; - for standard input")
  private String file;

  @Parameters(index = "1", paramLabel = "s3://BUCKET/KEY", converter = S3Url.Converter.class,
      description = "the object; it is created if it is missing")
  private S3Url url;

  @Mixin
  private S3Options options;

  @Spec
  private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    options.require(!S3Url.isMeant(file) && !Files.isDirectory(UserPaths.of(file)),
        "'%s': FILE must be a local file or -".formatted(Printable.line(file)));
    options.require(!url.isFolder(), url + ": must be a whole key, not a folder");
    return options.run(store -> {
      long offset = store.extended(spec.commandLine().getErr()).append(url, readRecord());
      spec.commandLine().getOut().println(offset);
    });
  }

  private byte[] readRecord() throws IOException, InterruptedException {
    try (Uploader.Source source = new Uploader.Source(UserPaths.of(file))) {
      byte[] record = source.read((MAX_MIB << 20) + 1);
      if (record.length == 0 || record.length > MAX_MIB << 20) {
        throw new CommandFailedException("'%s' is %s: a record must have 1 byte to %s MiB. Nothing was appended"
            .formatted(Printable.line(file), record.length == 0 ? "empty" : "too large", MAX_MIB));
      }
      return record;
    }
  }
}
