package io.flotilla.cli.local;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * What {@code flotilla status} says about the consistency checks that have not passed.
 *
 * @param checks those of {@code /v1/checks}. Missing without {@code meta}
 */
record CheckStatus(JsonNode checks) {
  static CheckStatus of(Optional<JsonNode> cluster) {
    return new CheckStatus(cluster.orElse(MissingNode.getInstance()).path("checks"));
  }

  boolean hasDifference() {
    return withOutcome("different").findAny().isPresent();
  }

  List<String> lines() {
    return Stream.concat(
        withOutcome("different").map(check -> "A check of %s has found a difference: %s.".formatted(groupOf(check), textOf(check))),
        withOutcome("failed").map(check -> "The last check of %s has failed: %s.".formatted(groupOf(check), textOf(check)))).toList();
  }

  private Stream<JsonNode> withOutcome(String outcome) {
    return checks.valueStream().filter(check -> check.path("outcome").asString().equals(outcome));
  }

  private static String groupOf(JsonNode check) {
    return check.path("group").asString();
  }

  private static String textOf(JsonNode check) {
    return check.path("text").asString();
  }
}
