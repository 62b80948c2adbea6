package io.flotilla.raft;

/**
 * Decides which applied entries stay in memory (decision 0065). A leader also keeps those that an answering follower lacks, up to a
 * limit. Otherwise the slower follower of a busy group would be fed from the disk, which costs more and keeps it behind.
 */
final class LogCache {
  private LogCache() {}

  static Step onApplied(RaftState state, Input.AppliedUpTo applied, long nowNanos) {
    RaftState next = state.withLastApplied(Math.max(state.lastApplied(), applied.index()));
    EntryLog log = next.log();
    if (log.sizeBytes() <= applied.logCacheBytes()) {
      return Step.to(next);
    }
    long lastDisposable = Math.min(next.lastApplied(), next.writes().durableIndex());
    if (log.sizeBytes() <= applied.logCacheBytes() + applied.forFollowersBytes()) {
      lastDisposable = Math.min(lastDisposable, heldByFollowers(next, nowNanos));
    }
    EntryLog trimmed = log.trimmed(applied.logCacheBytes(), lastDisposable);
    return Step.to(trimmed.baseIndex() == log.baseIndex() ? next : next.withLog(trimmed));
  }

  /** The index up to which no follower needs the memory. One that is silent, or that needs the disk anyway, does not count. */
  private static long heldByFollowers(RaftState state, long nowNanos) {
    long index = Long.MAX_VALUE;
    if (state.role() instanceof Role.Leader leader) {
      for (Progress follower : leader.followers().values()) {
        boolean answers = nowNanos - follower.lastHeardNanos() <= state.settings().electionTimeoutMax().toNanos();
        if (answers && follower.nextIndex() > state.log().baseIndex()) {
          index = Math.min(index, follower.matchIndex());
        }
      }
    }
    return index;
  }
}
