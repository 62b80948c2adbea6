package io.flotilla.cluster.sharding;

import java.util.Optional;

/**
 * A range of keys that one group serves. It ends where the next shard starts.
 *
 * @param start the first key; empty for the first shard
 * @param group the group that serves the keys. During a move, this is the former group until the move is committed
 * @param pinned whether an operator has chosen the group. The planner then moves the shard only if the group is removed
 * @param move the move in progress, if any
 */
public record Shard(String id, String start, String group, boolean pinned, Optional<Move> move) {
  /**
   * A move of the shard to another group.
   *
   * @param number the registry's number when the move was requested. All commands of the move carry it, so that late commands of an earlier move
   *     have no effect
   * @param pins whether the shard is pinned once the move is committed
   * @param problem why the move was cancelled; empty if it was not
   */
  public record Move(long number, String from, String to, boolean pins, Stage stage, String problem) {
    public Move withStage(Stage next, String reason) {
      return new Move(number, from, to, pins, next, reason);
    }
  }

  /** How far a move is. */
  public enum Stage {
    /** The new group copies the keys. The former group serves them until shortly before the end. */
    COPYING,
    /** The move is committed: the new group owns the keys. Only the two groups still have to finish it. */
    HANDED_OVER,
    /** The move was cancelled: the former group keeps the keys. */
    CANCELLED
  }

  /** The group that will serve the keys when the move in progress has ended. */
  public String destination() {
    return move.filter(running -> running.stage() == Stage.COPYING).map(Move::to).orElse(group);
  }

  Shard withGroup(String other, boolean isPinned) {
    return new Shard(id, start, other, isPinned, move);
  }

  Shard withMove(Optional<Move> other) {
    return new Shard(id, start, group, pinned, other);
  }
}
