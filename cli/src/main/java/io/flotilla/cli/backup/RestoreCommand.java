package io.flotilla.cli.backup;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.backup.BackupSummary;
import io.flotilla.backup.BadFileException;
import io.flotilla.backup.calls.ClusterCalls;
import io.flotilla.backup.contents.Contents;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.contents.Summaries;
import io.flotilla.backup.restore.ClusterRestore;
import io.flotilla.backup.restore.OpenedBackup;
import io.flotilla.backup.restore.SingleBucket;
import io.flotilla.backup.restore.VerifiedBackup;
import io.flotilla.cli.common.AllowOpenOption;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Retries;
import io.flotilla.cli.common.TerminalContext;
import io.flotilla.cli.transfer.KeyImport;
import io.flotilla.terminal.Interruption;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandContext;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** {@code flotilla backup restore}. */
@Command(name = "restore",
    description = "Restores a backup into a running, empty cluster of any size, or a part of it into any cluster. Needs admin.",
    footer = {"", "If a restore is interrupted, the same command resumes it. 'up --restore' also starts the cluster.",
      "Restored buckets have their lifecycle rules disabled.", "",
      "Examples:",
      "  flotilla backup restore /mnt/backups/shop",
      "  flotilla backup restore /mnt/backups/shop --table orders --as orders-monday",
      "  flotilla backup restore /mnt/backups/shop --bucket photos --backup 20300131T120000000Z"})
final class RestoreCommand implements Callable<Integer> {
  /** Each of these restores one thing, and leaves the rest of the cluster alone. */
  private static final List<String> SINGLE = List.of("--only-tree", "--only-etcd", "--prefix", "--table", "--bucket");

  @Spec
  private CommandSpec spec;

  @Mixin
  private EndpointOptions endpoints;

  @Mixin
  private RestoreOptions options;

  @Mixin
  private AllowOpenOption allowOpen;

  @Parameters(paramLabel = "PLACE", description = "a repository, or the file of a backup")
  private String place;

  @Option(names = "--without-tree", description = "exclude ZooKeeper's tree")
  private boolean withoutTree;

  @Option(names = "--only-tree", description = "restore only ZooKeeper's tree; the cluster may have keys")
  private boolean onlyTree;

  @Option(names = "--without-etcd", description = "exclude etcd's keys")
  private boolean withoutEtcd;

  @Option(names = "--only-etcd", description = "restore only etcd's keys; the cluster may have other data")
  private boolean onlyEtcd;

  @Option(names = "--prefix", paramLabel = "P", description = "restore only the keys with this prefix, as 'kv import' does")
  private String prefix;

  @Option(names = "--table", paramLabel = "NAME", description = "restore only this table")
  private String table;

  @Option(names = "--bucket", paramLabel = "NAME", description = "restore only this bucket, which must not exist")
  private String bucket;

  @Option(names = "--as", paramLabel = "NAME",
      description = "restore the prefix, table or bucket under this name. A bucket with a new name gets no public policy, "
          + "and a table no maxAge")
  private String as;

  @Option(names = "--overwrite", description = "with --prefix or --table: replace existing values")
  private boolean overwrites;

  @Option(names = "--json", description = "print JSON")
  private boolean json;

  @Override
  public Integer call() throws IOException, InterruptedException {
    validate();
    if (withoutTree) {
      options.without.add(Parts.TREE);
    }
    if (withoutEtcd) {
      options.without.add(Parts.ETCD);
    }
    try (OpenedBackup backup = options.open(place)) {
      try {
        return restore(backup);
      } catch (BadFileException bad) {
        throw backup.refusal(bad);
      }
    }
  }

  private void validate() {
    require(!onlyTree || (!withoutTree && !options.withTokens),
        "--only-tree cannot be combined with --without-tree or --tokens.");
    require(!onlyEtcd || (!withoutEtcd && !options.withTokens && !onlyTree),
        "--only-etcd cannot be combined with --without-etcd, --only-tree or --tokens.");
    List<String> single = SINGLE.stream().filter(this::isGiven).toList();
    require(single.size() <= 1, String.join(" and ", single) + " cannot be combined.");
    boolean hasKeys = prefix != null || table != null;
    require(as == null || hasKeys || bucket != null, "--as needs --prefix, --table or --bucket.");
    require(!overwrites || hasKeys, "--overwrite needs --prefix or --table.");
    require(!options.acceptsLoss || single.isEmpty() || bucket != null, "--accept-loss is only about objects.");
    boolean isOfWhole = options.withTokens || withoutTree || withoutEtcd;
    require(single.isEmpty() || (options.without.isEmpty() && (onlyTree || onlyEtcd || !isOfWhole)),
        "--tokens and --without are only for the restore of a whole cluster.");
    require(as == null || bucket == null || as.matches("[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]"),
        "--as: a bucket's name has 3 to 63 lowercase letters, digits, dots and hyphens, and begins and ends with a letter or digit.");
  }

  private int restore(OpenedBackup backup) throws IOException, InterruptedException {
    if (prefix != null || table != null) {
      return restoreKeys(backup);
    }
    if (bucket != null) {
      restoreBucket(backup);
      return 0;
    }
    CommandContext context = TerminalContext.of(spec);
    ClusterCalls calls = HttpCalls.of(endpoints, err());
    if (backup.file().encryption().isOn()) {
      var _ = calls.parts().cluster(); // A wrong address or token must show before all packs are read.
    }
    if (backup.isProtected()) {
      allowOpen.throwIfOpen(nodes());
    }
    ClusterRestore restore = new ClusterRestore(calls, onlyTree || onlyEtcd
        ? VerifiedBackup.of(backup, options.chosen(), context)
        : options.verifyWhole(backup, context), context);
    if (onlyTree) {
      printOnly(Parts.TREE, Interruption.reaching(restore::runOnlyTree), Summaries::describeTree);
    } else if (onlyEtcd) {
      printOnly(Parts.ETCD, Interruption.reaching(restore::runOnlyEtcd), Summaries::describeEtcd);
    } else {
      ClusterRestore.Restored restored = Interruption.reaching(restore::run);
      Contents contents = restored.contents();
      print(contents.toJson().put("continuesAtRevision", restored.revision()).put("lostObjects", restored.lostVersions())
          .set("publicBuckets", JSON.valueToTree(contents.has(Parts.FILES) ? contents.files().publicBuckets() : List.of())),
          restored.describe());
    }
    return 0;
  }

  private int restoreKeys(OpenedBackup backup) throws IOException, InterruptedException {
    KeyImport.Source source = new KeyImport.Source(backup.file().path(), backup.name(), backup.file().encryption());
    KeyImport work = new KeyImport(nodes(), allowOpen, overwrites, json, spec.commandLine());
    backup.read().close(); // An import would also take files that are not backups.
    return table != null
        ? work.ofTable(source, table, as == null ? table : as)
        : work.ofPrefix(source, prefix, Optional.ofNullable(as));
  }

  private void restoreBucket(OpenedBackup backup) throws IOException, InterruptedException {
    String target = as == null ? bucket : as;
    SingleBucket.Restored restored =
        new SingleBucket(HttpCalls.ofParts(endpoints, err()), backup, options.acceptsLoss, TerminalContext.of(spec)).restore(bucket, target);
    List<String> publicBuckets = target.equals(bucket) ? restored.tally().publicBuckets() : List.of();
    JsonNode result = restored.tally().toJson().put("lostObjects", restored.lostVersions())
        .set("publicBuckets", JSON.valueToTree(publicBuckets));
    print(result, "Restored %s as s3://%s%s.".formatted(restored.tally().describe(), target,
        restored.lostVersions() == 0 ? "" : ", except for " + Quantities.count(restored.lostVersions(), "lost object")));
  }

  private void printOnly(String part, BackupSummary summary, Function<BackupSummary, String> description) {
    print(Summaries.jsonOf(summary).retain("time", "version", "sha256", part),
        "Restored %s, from %s.".formatted(description.apply(summary), Summaries.timeOf(summary)));
  }

  private void print(JsonNode forPrograms, String forPeople) {
    spec.commandLine().getOut().println(json ? forPrograms : forPeople);
  }

  private Retries nodes() throws IOException {
    return new Retries(endpoints.open(), Retries.USUAL_LIMIT, err());
  }

  private boolean isGiven(String option) {
    return spec.commandLine().getParseResult().hasMatchedOption(option);
  }

  private void require(boolean holds, String rule) {
    if (!holds) {
      throw new ParameterException(spec.commandLine(), rule);
    }
  }

  private PrintWriter err() {
    return spec.commandLine().getErr();
  }
}
