package io.flotilla.kv.move;

import io.flotilla.cluster.sharding.Shard.Move;
import io.flotilla.kv.CopyProgress;
import io.flotilla.kv.MoveCommand.Step;
import io.flotilla.kv.MoveState;
import io.flotilla.kv.Ownership.Phase;
import java.util.Optional;

/** Decides the next action of a move. A pure function of what the registry and the two groups say, so any node can continue a move at any time. */
final class MovePlan {
  /** One action. All of them may be repeated. */
  sealed interface Action {
    /** Send a step to one of the groups. Its reply is the state of that group. */
    record Tell(String group, Step step) implements Action {}

    /** Copy the next page from the former group to the new one. */
    record Copy() implements Action {}

    /** Commit the move in the registry. */
    record Commit() implements Action {}

    /** Cancel the move in the registry. */
    record Cancel(String problem) implements Action {}

    /** Remove the move from the registry, because both groups have finished it. */
    record End() implements Action {}
  }

  private MovePlan() {}

  /**
   * Returns the next action.
   *
   * @param from what the former group said last; empty if it has not been asked yet
   * @param to the same for the new group
   * @param problem why the move cannot continue, if so. It is then cancelled, unless it is already committed
   */
  static Action next(Move move, Optional<MoveState> from, Optional<MoveState> to, Optional<String> problem) {
    return switch (move.stage()) {
      case COPYING -> problem.<Action>map(Action.Cancel::new).orElseGet(() -> copying(move, from, to));
      case HANDED_OVER -> {
        // The new group first, because clients wait for it.
        if (!isIn(move, to, Phase.SERVING)) {
          yield new Action.Tell(move.to(), Step.ACTIVATE);
        }
        yield isIn(move, from, Phase.ABSENT) ? new Action.End() : new Action.Tell(move.from(), Step.RELEASE);
      }
      case CANCELLED -> {
        if (!isIn(move, from, Phase.SERVING)) {
          yield new Action.Tell(move.from(), Step.RESUME);
        }
        yield isIn(move, to, Phase.ABSENT) ? new Action.End() : new Action.Tell(move.to(), Step.DISCARD);
      }
    };
  }

  private static Action copying(Move move, Optional<MoveState> from, Optional<MoveState> to) {
    // The former group first. Otherwise, if the new group is dead, the next mover would not notice that the keys are frozen.
    if (from.isEmpty()) {
      return new Action.Tell(move.from(), Step.HAND_OVER);
    }
    if (to.isEmpty()) {
      return new Action.Tell(move.to(), Step.TAKE_OVER);
    }
    if (!isIn(move, to, Phase.TAKING_OVER)) {
      return refuses(move.to());
    }
    CopyProgress copy = to.get().copy().orElse(CopyProgress.NOTHING);
    if (isIn(move, from, Phase.HANDING_OVER)) {
      return copy.isNearlyComplete() ? new Action.Tell(move.from(), Step.FREEZE) : new Action.Copy();
    }
    if (isIn(move, from, Phase.FROZEN)) {
      return copy.isComplete() ? new Action.Commit() : new Action.Copy();
    }
    return refuses(move.from());
  }

  private static Action refuses(String group) {
    return new Action.Cancel("%s still has these keys in another move or is closed for a restore".formatted(group));
  }

  private static boolean isIn(Move move, Optional<MoveState> state, Phase phase) {
    return state.filter(known -> known.ownership().number() == move.number() && known.ownership().phase() == phase).isPresent();
  }
}
