package io.flotilla.cluster.placement;

import io.flotilla.cluster.registry.RegistryCommand;
import java.util.List;
import java.util.Optional;

/**
 * One change in a {@link Plan}.
 *
 * @param change what changes, in words for operators
 * @param reason why it changes
 * @param nodes the nodes that it concerns
 */
public record PlanStep(Subject subject, String change, String reason, List<String> nodes, Action action) {
  static final Action BALANCE_IS_OFF = new Action.Queued("balance is off");

  /** What a step changes. */
  public enum Subject {
    NODE, REPLICAS, SHARD, LEADER
  }

  /** What the planner does about a step now. */
  public sealed interface Action {
    record Execute(RegistryCommand command) implements Action {}

    record TransferLeadership(String groupId, String from, String to) implements Action {}

    /** Nothing: the step is possible, but it is not its turn. */
    record Queued(String reason) implements Action {}

    /** Nothing: the step has started or is not possible yet, and depends on something that the planner cannot change. */
    record Waiting(String reason) implements Action {}
  }

  /** Why the step does not start now. Empty if it does. */
  public Optional<String> waitingFor() {
    return switch (action) {
      case Action.Execute _, Action.TransferLeadership _ -> Optional.empty();
      case Action.Queued(var why) -> Optional.of(why);
      case Action.Waiting(var why) -> Optional.of(why);
    };
  }

  public boolean isWaiting() {
    return action instanceof Action.Waiting;
  }

  /** False if the step is only a part of a dry run. */
  public boolean isAllowed() {
    return !action.equals(BALANCE_IS_OFF);
  }
}
