package io.flotilla.simulation.law;

import io.flotilla.raft.EntryLog;
import io.flotilla.raft.Input;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;

/**
 * The log in memory is bounded. If it is larger than the settings allow, most of it must be entries that are not yet applied and durable.
 * Otherwise a busy group would fill the memory between two snapshots.
 */
public final class BoundedLog implements Law {
  @Override
  public void stepped(Stepped stepped) {
    RaftState state = stepped.after();
    EntryLog log = state.log();
    long disposable = Math.min(state.lastApplied(), state.writes().durableIndex()) - log.baseIndex();
    Law.require(!(stepped.input() instanceof Input.AppliedUpTo(_, var logCacheBytes, var forFollowersBytes))
        || log.sizeBytes() <= logCacheBytes + (state.role() instanceof Role.Leader ? forFollowersBytes : 0)
        || 2 * disposable < log.lastIndex() - log.baseIndex(),
        "Bounded log: %s keeps %s of %d bytes in memory, although %d of its entries are applied and durable", stepped.peer(), log,
        log.sizeBytes(), disposable);
  }
}
