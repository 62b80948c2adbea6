package io.flotilla.simulation.raft;

import io.flotilla.raft.LogEntry;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.actor.RaftGroupSettings;
import io.flotilla.raft.machine.Spilling;
import io.flotilla.simulation.world.World;

/** The law that the trees and the unapplied entries of a replica with records on disk stay within their limits. */
final class BoundedHeap {
  private static final String LAW = "BoundedHeap";

  private BoundedHeap() {}

  /** Checks a replica that has just applied the entry at {@code index}. */
  static void check(World world, RaftGroupSettings settings, RaftState state, long index, Spilling.Usage records) {
    // When a follower begins to push back, its log can already have all that the leader had in flight, and one more message.
    long maxUnappliedBytes = 2 * settings.maxInFlightBytes() + settings.catchUpMessageBytes();
    if (state.log().covers(index) && index < state.commitIndex()) {
      long unappliedBytes = LogEntry.sizeOf(state.log().entries(index + 1, state.commitIndex()));
      world.check(unappliedBytes <= maxUnappliedBytes, LAW, "%s has %d bytes of unapplied entries", state.self(), unappliedBytes);
    }
    long treeBytes = records.treeBytes() + records.frozenBytes();
    world.check(treeBytes <= settings.maxStateBytes() + maxUnappliedBytes, LAW, "%s has %d bytes of trees", state.self(), treeBytes);
  }
}
