package io.flotilla.raft;

import java.util.Optional;

/**
 * Finds out that the leader lacks an entry that this follower has committed. Raft rules that out (§5.4.3), unless a voter
 * has forgotten what it acknowledged. This replica may then have the only copy of those writes, so it must not follow.
 */
final class Contradictions {
  private Contradictions() {}

  /** Terms never fall within a log, so the first entry after {@code commitIndex} stands for all later ones. */
  static Optional<Effect.LogContradicted> in(RaftState state, RaftMessage.AppendEntries append) {
    Optional<Effect.LogContradicted> found = at(state, append.leaderId(), append.prevLogIndex(), append.prevLogTerm());
    for (LogEntry entry : append.entries()) {
      if (found.isPresent() || entry.index() > state.commitIndex() + 1) {
        break;
      }
      found = at(state, append.leaderId(), entry.index(), entry.term());
    }
    return found;
  }

  static Optional<Effect.LogContradicted> in(RaftState state, RaftMessage.InstallSnapshot chunk) {
    return at(state, chunk.leaderId(), chunk.lastIncludedIndex(), chunk.lastIncludedTerm());
  }

  /** Compares the leader's entry with the nearest committed entry whose term is in memory. */
  private static Optional<Effect.LogContradicted> at(RaftState state, PeerId leaderId, long index, long term) {
    long ownIndex = Math.clamp(index, state.log().baseIndex(), state.commitIndex());
    long ownTerm = state.log().termAt(ownIndex);
    boolean isTooNew = index <= ownIndex && term > ownTerm;
    boolean isTooOld = index >= ownIndex && term < ownTerm;
    return isTooNew || isTooOld
        ? Optional.of(new Effect.LogContradicted(leaderId, index, term, ownIndex, ownTerm))
        : Optional.empty();
  }
}
