package io.flotilla.cli.admin;

import static io.flotilla.cli.common.AdminRequests.path;

import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.Tables;
import io.flotilla.cli.store.KvCommand;
import io.flotilla.text.Printable;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Pause;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code flotilla quota}: storage quotas. */
@Command(name = "quota", preprocessor = AdminRequests.ShowByDefault.class,
    description = "Limits the data under a prefix or in a bucket.",
    footer = {"", "Examples:", "  flotilla quota set orders/ --size 10GiB --keys 1000000", "  flotilla quota set tables/web/ --size 50GiB",
      "  flotilla quota set etcd://shop/ --size 1GiB", "  flotilla quota set s3://logs --size 1TiB"})
public final class QuotaCommand {
  private static final String PREFIX_HELP = "a prefix of keys, etcd://PREFIX or s3://BUCKET";
  private static final Duration LOOK_AGAIN = Duration.ofMillis(250);
  private static final int LOOKS_PER_LINE = 20;
  private static final String NONE = "none";

  static final class Limits {
    @Option(names = "--size", paramLabel = "SIZE", converter = SizeOrNone.class, description = "the maximum size, such as 500MB or 10GiB, or none")
    private OptionalLong bytes;

    @Option(names = "--keys", paramLabel = "N", converter = CountOrNone.class,
        description = "the maximum number of keys, or of versions of objects, or none")
    private OptionalLong keys;
  }

  static final class SizeOrNone implements ITypeConverter<OptionalLong> {
    @Override
    public OptionalLong convert(String text) {
      return text.equals(NONE) ? OptionalLong.empty() : OptionalLong.of(new SizeText().convert(text));
    }
  }

  static final class CountOrNone implements ITypeConverter<OptionalLong> {
    @Override
    public OptionalLong convert(String text) {
      return text.equals(NONE) ? OptionalLong.empty() : OptionalLong.of(new KvCommand.Count().convert(text));
    }
  }

  @Command(name = "list", description = "Lists the quotas with their limits and use.")
  void list(@Mixin AdminRequests cluster) throws IOException {
    JsonNode all = read(cluster);
    cluster.print(all, all.path("quotas").isEmpty() ? "There are no quotas." : tableOf(all.path("quotas").valueStream()));
  }

  @Command(name = "set", description = "Creates a quota, or changes the limits that you name. Waits until its data is counted. Needs admin.")
  void set(@Mixin AdminRequests cluster, @Parameters(paramLabel = "PREFIX", description = PREFIX_HELP) String prefix,
      @ArgGroup(exclusive = false, multiplicity = "1") Limits limits) throws IOException, InterruptedException {
    Map<String, Long> body = new HashMap<>();
    Optional.ofNullable(limits.bytes).ifPresent(bytes -> body.put("bytes", bytes.isPresent() ? bytes.getAsLong() : null));
    Optional.ofNullable(limits.keys).ifPresent(keys -> body.put("keys", keys.isPresent() ? keys.getAsLong() : null));
    JsonNode quota = change(cluster, Request.json("PUT", path("quotas", prefix), body));
    if (body.get("bytes") != null && prefix.startsWith("etcd://")) {
      cluster.sayProgress("Old versions count until they are compacted. Set flotilla.etcd.retention, unless a client compacts.");
    }
    for (int looks = 1; !quota.path("counted").asBoolean(); looks++) {
      if (looks % LOOKS_PER_LINE == 0) {
        cluster.sayProgress("The quota is set, and stays if you stop this command. Counted so far: %s in %s"
            .formatted(Tables.size(quota.at("/used/bytes")), Quantities.count(quota.at("/used/keys").asLong(), "key")));
      }
      Pause.of(LOOK_AGAIN);
      JsonNode wanted = quota.path("prefix");
      quota = read(cluster).path("quotas").valueStream().filter(each -> each.path("prefix").equals(wanted)).findFirst()
          .orElseThrow(() -> new CommandFailedException("the quota was set, but another request has removed it"));
    }
    cluster.print(quota, tableOf(Stream.of(quota)));
  }

  @Command(name = "remove", description = "Removes a quota. Its data stays. Needs admin.")
  void remove(@Mixin AdminRequests cluster, @Parameters(paramLabel = "PREFIX", description = PREFIX_HELP) String prefix)
      throws IOException {
    cluster.print(change(cluster, Request.of("DELETE", path("quotas", prefix))), "The quota of '%s' is removed.".formatted(Printable.line(prefix)));
  }

  private static JsonNode read(AdminRequests cluster) throws IOException {
    return cluster.send(Request.get(path("quotas")));
  }

  private static JsonNode change(AdminRequests cluster, Request request) throws IOException {
    return Endpoints.ok(cluster.ofQuotas().send(request));
  }

  private static String tableOf(Stream<JsonNode> quotas) {
    Tables table = new Tables("PREFIX", "SIZE", "MAX SIZE", "KEYS", "MAX KEYS", "STATE");
    quotas.forEach(quota -> table.row(quota.path("prefix").asString(), Tables.size(quota.at("/used/bytes")),
        quota.at("/limit/bytes").isNumber() ? Tables.size(quota.at("/limit/bytes")) : "-",
        quota.at("/used/keys").asString(), quota.at("/limit/keys").asString("-"), stateOf(quota)));
    return table.text();
  }

  private static String stateOf(JsonNode quota) {
    if (quota.path("full").asBoolean()) {
      return "full";
    }
    return quota.path("counted").asBoolean() ? "ok" : "counting";
  }
}
