package io.flotilla.cluster.placement;

import io.flotilla.raft.PeerId;
import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * What a node reports about itself.
 *
 * @param freeBytes how much more its disk can take if its replicas may spill, and otherwise its memory; 0 if either is full
 * @param uptime negative during the {@link Probation} after a stall
 * @param replicas by group. The node reports the first group of each service whose code it has, if necessary as
 *     {@link Replica#NONE}
 */
public record NodeReport(long freeBytes, Duration uptime, SortedMap<String, Replica> replicas) {
  /** One replica. {@code voters} are those of the latest membership in its log. */
  public record Replica(boolean leads, long term, boolean hasCaughtUp, long sizeBytes, SortedSet<PeerId> voters) {
    /** The node could run the replica, but none is running. */
    public static final Replica NONE = new Replica(false, 0, false, 0, Collections.emptySortedSet());
  }
}
