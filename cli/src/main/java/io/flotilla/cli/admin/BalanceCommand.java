package io.flotilla.cli.admin;

import static io.flotilla.cli.common.AdminRequests.path;

import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.Tables;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

/** {@code flotilla balance}: the planner's plan. */
@Command(name = "balance", preprocessor = AdminRequests.ShowByDefault.class,
    description = "Shows what the cluster will move and why, and enables or disables balancing.")
public final class BalanceCommand {
  @Command(name = "status", description = "Shows the planned changes. While balancing is disabled, this is a dry run.")
  void status(@Mixin AdminRequests cluster) throws IOException {
    print(cluster, cluster.send(Request.get(path("balance"))));
  }

  @Command(name = "on", description = "Enables automatic balancing of replicas, shards and leaders.")
  void on(@Mixin AdminRequests cluster) throws IOException {
    print(cluster, cluster.begin(Request.json("PUT", path("balance"), Map.of("enabled", true))));
  }

  @Command(name = "off", description = "Disables balancing. The cluster still drains and repairs nodes, and empties groups that are removed.")
  void off(@Mixin AdminRequests cluster) throws IOException {
    print(cluster, cluster.begin(Request.json("PUT", path("balance"), Map.of("enabled", false))));
  }

  private static void print(AdminRequests cluster, JsonNode balance) {
    cluster.print(balance, "Balance is %s.%s".formatted(balance.path("enabled").asBoolean() ? "on" : "off",
        steps(balance, _ -> true).orElse(" Nothing needs to change.")));
  }

  /** An empty line and a table of the steps with these subjects. Empty if there are none. */
  static Optional<String> steps(JsonNode balance, Predicate<String> subjects) {
    List<JsonNode> steps = Stream.of("waiting", "planned").flatMap(list -> balance.path(list).valueStream())
        .filter(step -> subjects.test(step.path("subject").asString())).toList();
    Tables table = new Tables("CHANGE", "REASON", "WAITS BECAUSE");
    steps.forEach(step -> table.row(step.path("change").asString(), step.path("reason").asString(), step.path("waitingFor").asString("-")));
    return steps.isEmpty() ? Optional.empty() : Optional.of("%n%n%s".formatted(table.text()));
  }
}
