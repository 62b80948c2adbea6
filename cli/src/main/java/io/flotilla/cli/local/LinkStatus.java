package io.flotilla.cli.local;

import io.flotilla.cli.common.ClusterPlan;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The line of {@code flotilla status} about the links between the nodes. */
final class LinkStatus {
  private static final int MAX_NAMED_PAIRS = 10;

  private LinkStatus() {}

  /** Takes the pairs of {@code /v1/cluster/links}. Empty if there are none, as with a single node. */
  static Optional<String> describe(JsonNode pairs) {
    if (pairs.isEmpty()) {
      return Optional.empty();
    }
    List<String> unlinked = pairs.valueStream().filter(pair -> !pair.path("way").asString().equals("link"))
        .map(LinkStatus::nameOf).distinct().toList();
    if (unlinked.isEmpty()) {
      return Optional.of("The nodes talk over links.");
    }
    String named = unlinked.stream().limit(MAX_NAMED_PAIRS).collect(Collectors.joining(", "));
    String more = unlinked.size() > MAX_NAMED_PAIRS ? ", and %d more".formatted(unlinked.size() - MAX_NAMED_PAIRS) : "";
    return Optional.of("These nodes have no link, and talk over remoting, which is slower: %s%s.".formatted(named, more));
  }

  private static String nameOf(JsonNode pair) {
    return Stream.of(pair.path("from").asString(), pair.path("to").asString()).sorted(ClusterPlan.BY_NUMBER)
        .collect(Collectors.joining(" and "));
  }
}
