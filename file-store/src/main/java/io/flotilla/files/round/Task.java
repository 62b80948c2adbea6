package io.flotilla.files.round;

import io.flotilla.cluster.registry.NodeState;
import io.flotilla.files.namespace.Chunk;
import io.flotilla.files.node.Roster;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What a node must do about one chunk. The most urgent comes first. Pure. */
enum Task {
  /** The node has a file, and is no member. */
  DISCARD,
  /** The node is a member, and its file is missing or damaged. */
  REPAIR,
  /** The node is wanted, and the chain has too few members that are not lost. */
  JOIN_SHORT,
  /** The node is wanted, and a member is draining. */
  JOIN_FOR_DRAIN,
  /** The node is a member, and over a fifth of its file is dead. */
  COMPACT,
  /** The node is wanted, and another member should leave. */
  JOIN;

  private static final List<NodeState> LEAVES_FIRST =
      List.of(NodeState.REMOVED, NodeState.LOST, NodeState.DRAINING, NodeState.PAUSED, NodeState.ACTIVE);

  /**
   * The node's file of a chunk.
   *
   * @param storedBytes the size of its pieces; 0 without a file, or with a damaged header
   * @param isSuspect a read has failed
   */
  record OwnFile(boolean exists, long storedBytes, boolean isSuspect) {}

  static Optional<Task> of(String self, Chunk chunk, OwnFile file, Roster roster) {
    boolean isMember = chunk.chain().contains(self);
    if (chunk.isOpen()) {
      return isMember && file.isSuspect ? Optional.of(REPAIR) : Optional.empty();
    }
    if (isMember) {
      return ofMember(self, chunk, file, roster);
    }
    return ofOutsider(self, chunk, roster).or(() -> file.exists ? Optional.of(DISCARD) : Optional.empty());
  }

  private static Optional<Task> ofMember(String self, Chunk chunk, OwnFile file, Roster roster) {
    if (file.isSuspect || file.storedBytes < chunk.liveBytes()) {
      return Optional.of(REPAIR);
    }
    if (5 * (file.storedBytes - chunk.liveBytes()) > file.storedBytes) {
      return Optional.of(COMPACT);
    }
    boolean isTooLong = chunk.chain().size() > roster.chainSize(); // An operator has lowered the replication factor.
    return isTooLong && roster.wanted(chunk).indexOf(self) == 0 ? Optional.of(JOIN) : Optional.empty();
  }

  private static Optional<Task> ofOutsider(String self, Chunk chunk, Roster roster) {
    if (!roster.wanted(chunk).contains(self)) {
      return Optional.empty();
    }
    List<NodeState> states = chunk.chain().stream().map(roster::stateOf).toList();
    if (states.stream().filter(state -> state != NodeState.REMOVED && state != NodeState.LOST).count() < roster.chainSize()) {
      return Optional.of(JOIN_SHORT);
    }
    if (states.contains(NodeState.DRAINING)) {
      return Optional.of(JOIN_FOR_DRAIN);
    }
    return roster.isBalancing() ? Optional.of(JOIN) : Optional.empty();
  }

  /** The unwanted member that a joining node replaces, if the chain is full. */
  static Optional<String> replacedIn(Chunk chunk, Roster roster) {
    List<String> wanted = roster.wanted(chunk);
    return chunk.chain().stream().filter(member -> !wanted.contains(member))
        .min(Comparator.comparingInt(member -> LEAVES_FIRST.indexOf(roster.stateOf(member))));
  }
}
