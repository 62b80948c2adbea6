package io.flotilla.cli.transfer;

import io.flotilla.backup.age.Encryption;
import io.flotilla.cli.common.AllowOpenOption;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.common.Retries;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla kv import}. */
@Command(name = "import", description = "Writes the keys of an export, a backup, etcd or Consul. Checks all input first.",
    footer = {"", "Examples:",
      "  flotilla kv import config.jsonl",
      "  flotilla kv import shop.gz --prefix config/ --to-prefix old-config/",
      "  etcdctl get '' --prefix -w json | flotilla kv import --from etcd -",
      "  consul kv export | flotilla kv import --from consul -",
      "", "Keys of a backup keep their remaining time to live. An import is not atomic, but can be rerun."})
public final class ImportCommand implements Callable<Integer> {
  @Spec
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Parameters(paramLabel = "FILE", description = "the keys, gzipped or not; '-': standard input")
  private Path file;

  @Option(names = "--from", defaultValue = "flotilla", paramLabel = "PROGRAM",
      description = "what wrote the input: flotilla, etcd or consul (default: ${DEFAULT-VALUE})")
  private Formats.Origin origin;

  @Option(names = "--prefix", defaultValue = "", paramLabel = "P", description = "only keys with this prefix")
  private String prefix;

  @Option(names = "--to-prefix", paramLabel = "Q", description = "replace the prefix P of each key by Q")
  private String toPrefix;

  @Option(names = "--overwrite", description = "replace the values of existing keys")
  private boolean overwrites;

  @Option(names = "--skip-leased", description = "skip the keys with a lease. Only a backup has their remaining time")
  private boolean skipsLeased;

  @Option(names = "--drop-flags", description = "import keys of Consul without their flags")
  private boolean dropsFlags;

  @Mixin
  private AllowOpenOption allowOpen;

  @Option(names = "--json", description = "print JSON")
  private boolean json;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Retries nodes = new Retries(endpoints.open(), Retries.USUAL_LIMIT, spec.commandLine().getErr());
    return new KeyImport(nodes, allowOpen, overwrites, json, spec.commandLine())
        .run(new KeyImport.Source(file, InputFile.nameOf(file), Encryption.NONE), origin,
            new KeyImport.Choice(prefix, Optional.ofNullable(toPrefix), false, new Selection.Losses(skipsLeased, dropsFlags)));
  }
}
