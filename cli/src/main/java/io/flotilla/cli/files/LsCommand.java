package io.flotilla.cli.files;

import io.flotilla.cli.common.Json;
import io.flotilla.cli.files.StoreCalls.ListedObject;
import io.flotilla.text.Printable;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** {@code flotilla files ls}: prints each page as it arrives, so a listing may have any length. */
@Command(name = "ls", description = "Lists the buckets, or the objects and folders whose keys begin with a prefix.")
final class LsCommand implements Callable<Integer> {
  @Parameters(arity = "0..1", paramLabel = "s3://BUCKET/PREFIX", converter = S3Url.Converter.class,
      description = "what to list; a prefix that ends with a slash shows the content of that folder (default: the buckets)")
  private S3Url prefix;

  @Option(names = {"-r", "--recursive"}, description = "list the objects in all folders below the prefix")
  private boolean isRecursive;

  @Option(names = "--versions",
      description = "list all versions and delete markers with their ids, the newest first. * marks the current ones")
  private boolean showsVersions;

  @Option(names = "--json", description = "print one JSON object on each line, with exact keys and sizes")
  private boolean isJson;

  @Mixin
  private S3Options options;

  @Spec
  private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (showsVersions && prefix == null) {
      throw new CommandLine.ParameterException(spec.commandLine(), "--versions needs a bucket");
    }
    return options.run(store -> {
      if (prefix == null) {
        store.buckets().forEach(this::print);
      } else if (list(store) == 0 && !prefix.key().isEmpty()) {
        throw new CommandFailedException(prefix + ": no key begins with this prefix");
      }
    });
  }

  private long list(StoreCalls store) throws IOException, InterruptedException {
    return showsVersions
        ? store.versions().list(prefix, isRecursive, this::print)
        : store.list(prefix, isRecursive, this::print);
  }

  private void print(StoreCalls.Listed row) {
    spec.commandLine().getOut().println(isJson ? jsonOf(row).toString() : textOf(row));
  }

  private static String textOf(StoreCalls.Listed row) {
    return switch (row) {
      case StoreCalls.ListedBucket bucket -> bucket.created().truncatedTo(ChronoUnit.SECONDS) + "  " + row.url();
      case StoreCalls.ListedFolder _ -> "%32s  %s".formatted("folder", row.url());
      case ListedObject object ->
          "%s  %10s  %s".formatted(object.modified().truncatedTo(ChronoUnit.SECONDS), Quantities.bytes(object.size()), row.url());
      case VersionCalls.ListedVersion version ->
          "%s  %10s  %-16s %s %s".formatted(version.modified().truncatedTo(ChronoUnit.SECONDS),
          version.object().map(object -> Quantities.bytes(object.size())).orElse("deleted"), Printable.line(version.id()),
          version.isCurrent() ? "*" : " ", row.url());
    };
  }

  private static ObjectNode jsonOf(StoreCalls.Listed row) {
    ObjectNode line = Json.JSON.createObjectNode().put("bucket", row.url().bucket());
    return switch (row) {
      case StoreCalls.ListedBucket bucket -> line.put("created", bucket.created().toString());
      case StoreCalls.ListedFolder _ -> line.put("prefix", row.url().key());
      case ListedObject object -> line.put("key", row.url().key()).put("size", object.size())
          .put("modified", object.modified().toString()).put("etag", object.etag());
      case VersionCalls.ListedVersion version -> version.object().map(LsCommand::jsonOf)
          .orElseGet(() -> line.put("key", row.url().key()).put("modified", version.modified().toString()))
          .put("version", version.id()).put("current", version.isCurrent()).put("deleteMarker", version.object().isEmpty());
    };
  }
}
