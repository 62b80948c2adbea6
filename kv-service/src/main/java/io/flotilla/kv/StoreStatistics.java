package io.flotilla.kv;

import io.flotilla.codec.RecordCodec;

/**
 * Figures of one replica, for metrics.
 *
 * @param expiredLeases since the replica started or installed a snapshot
 * @param historyMillis the group's time from the oldest change in the history to the latest command
 */
public record StoreStatistics(long leases, long expiredLeases, long waitingForLocks, long historyBytes, long historyMillis, long undecidedVotes) {
  public static final RecordCodec<StoreStatistics> CODEC = RecordCodec.of(StoreStatistics.class);

  /** Asks for the figures. */
  public record Query() implements KvQuery {}
}
