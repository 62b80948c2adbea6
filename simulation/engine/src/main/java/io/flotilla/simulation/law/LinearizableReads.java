package io.flotilla.simulation.law;

import java.util.HashMap;
import java.util.Map;

/**
 * A read sees everything that any client had seen before the read started (§8): all acknowledged writes, and everything that earlier reads
 * returned.
 */
public final class LinearizableReads implements Law {
  private final Map<Long, Long> seenWhenAsked = new HashMap<>();
  private long seenIndex;

  @Override
  public void acknowledged(long index, byte[] command) {
    seenIndex = Math.max(seenIndex, index);
  }

  @Override
  public void readAsked(long readId) {
    seenWhenAsked.put(readId, seenIndex);
  }

  @Override
  public void readAnswered(long readId, long readIndex, long appliedIndex) {
    Law.require(seenWhenAsked.containsKey(readId), "Linearizable reads: read %d must be answered only once", readId);
    long floor = seenWhenAsked.remove(readId);
    Law.require(readIndex >= floor, "Linearizable reads: %d got index %d, but %d had been seen before it was asked", readId, readIndex,
        floor);
    seenIndex = Math.max(seenIndex, appliedIndex);
  }
}
