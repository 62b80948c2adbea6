package io.flotilla.cli.admin;

import static io.flotilla.cli.common.AdminRequests.path;

import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.Tables;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code flotilla shards}: which group serves which keys. */
@Command(name = "shards", preprocessor = AdminRequests.ShowByDefault.class,
    description = "Shows, moves, splits and merges the shards of the key-value store. Clients can use the keys meanwhile.")
public final class ShardsCommand {
  private static final int MAX_KEY_LENGTH = 40;

  @Command(name = "list", description = "Shows all shards with their keys and groups.")
  void list(@Mixin AdminRequests cluster) throws IOException {
    print(cluster, cluster.send(Request.get(path("shards"))));
  }

  @Command(name = "find", description = "Shows the shard of a key.")
  void find(@Mixin AdminRequests cluster, @Parameters(paramLabel = "KEY") String key) throws IOException {
    print(cluster, cluster.send(Request.get(path("shards") + "?key=" + Endpoints.encode(key))));
  }

  @Command(name = "move", description = "Moves a shard to another group, and pins it there. After Ctrl-C, the move continues.")
  void move(@Mixin AdminRequests cluster, @Parameters(paramLabel = "SHARD") String shard,
      @Option(names = "--to", required = true, paramLabel = "GROUP", description = "the new group") String group) throws IOException {
    print(cluster, cluster.complete(Request.json("POST", path("shards", shard, "move"), Map.of("group", group))));
  }

  @Command(name = "unpin", description = "Lets the cluster choose a shard's group again.")
  void unpin(@Mixin AdminRequests cluster, @Parameters(paramLabel = "SHARD") String shard) throws IOException {
    print(cluster, cluster.beginOnce(Request.of("DELETE", path("shards", shard, "pin"))));
  }

  @Command(name = "split", description = "Splits a shard in two. Nothing is copied: both are in its group at first.")
  void split(@Mixin AdminRequests cluster, @Parameters(paramLabel = "SHARD") String shard,
      @Option(names = "--at", paramLabel = "KEY", description = "first key of the second shard (default: in the middle)") String at)
      throws IOException {
    print(cluster, cluster.beginOnce(Request.json("POST", path("shards", shard, "split"), at == null ? Map.of() : Map.of("at", at))));
  }

  @Command(name = "merge", description = "Merges a shard with the next one, which must be in the same group.")
  void merge(@Mixin AdminRequests cluster, @Parameters(paramLabel = "SHARD") String shard,
      @Parameters(paramLabel = "NEXT", arity = "0..1", description = "merge only if this is the next shard") String next) throws IOException {
    print(cluster, cluster.beginOnce(Request.json("POST", path("shards", shard, "merge"), next == null ? Map.of() : Map.of("with", next))));
  }

  /** Prints a list of shards, or a single one. */
  private static void print(AdminRequests cluster, JsonNode answer) {
    Tables table = new Tables("SHARD", "FROM", "TO", "GROUP", "KEYS", "BYTES", "PINNED", "MOVE");
    for (JsonNode shard : answer.has("shards") ? answer.path("shards") : List.of(answer)) {
      table.row(shard.path("id").asString(), shorten(shard.path("start").asString()), shorten(shard.path("end").asString("")), shard.path("group").asString(),
          shard.path("keys").asString("?"), shard.path("bytes").asString("?"), shard.path("pinned").asBoolean() ? "yes" : "-", shard.path("move").asString("-"));
    }
    cluster.print(answer, table.text());
  }

  private static String shorten(String key) {
    String shown = key.isEmpty() ? "-" : key;
    return shown.codePointCount(0, shown.length()) > MAX_KEY_LENGTH ? shown.substring(0, shown.offsetByCodePoints(0, MAX_KEY_LENGTH)) + "…" : shown;
  }
}
