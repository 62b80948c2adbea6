package io.flotilla.cli.local;

import io.flotilla.cli.common.Endpoints;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The answer of {@code /readyz} from a node that is not ready.
 *
 * @param reason one of the node's reasons, if possible one that needs the operator. A node gives one for each group, and may have hundreds
 * @param needsRepair the node has lost data, and stays unready until an operator repairs it
 * @param isRemoved the node never becomes ready, and the cluster does not need it
 */
record NotReady(String reason, boolean needsRepair, boolean isRemoved) {
  static NotReady in(byte[] body) {
    JsonNode problem = Endpoints.Problem.read(body).orElse(MissingNode.getInstance());
    List<String> listed = problem.path("reasons").valueStream().map(JsonNode::asString).toList();
    List<String> reasons = listed.isEmpty() ? List.of(Endpoints.Problem.detail(body).orElse("not ready")) : listed;
    Optional<String> repair = reasons.stream().filter(asksForRepair(problem)).findFirst();
    String first = reasons.size() == 1 ? reasons.getFirst() : "%s (1 of %d reasons)".formatted(reasons.getFirst(), reasons.size());
    return new NotReady(repair.orElse(first), !problem.path("groupsToRepair").isEmpty(), problem.path("removed").asBoolean());
  }

  private static Predicate<String> asksForRepair(JsonNode problem) {
    return reason -> problem.path("groupsToRepair").valueStream().anyMatch(group -> reason.startsWith(group.asString() + ": "));
  }
}
