package io.flotilla.raft;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a replica keeps so that followers can serve reads. It is dropped when the term or the leader changes.
 *
 * @param asked at a follower: the reads that wait for their index, or for its commit. The oldest is first
 * @param noticesAskedNanos when followers last asked for commit notices. A follower has only its own entry
 * @param noticedIndex at a follower: the highest commit that a read index or a notice has named. These small messages can overtake a large append
 */
public record LocalReads(List<Asked> asked, SortedMap<PeerId, Long> noticesAskedNanos, long noticedIndex) {
  /** {@code readIndex} is {@link #UNKNOWN} until the leader has answered. */
  public record Asked(long readId, long askedNanos, long readIndex) {
    static final long UNKNOWN = Long.MAX_VALUE;
  }

  static final LocalReads NONE = new LocalReads(List.of(), Collections.emptySortedMap(), 0);

  public LocalReads {
    asked = List.copyOf(asked);
  }

  LocalReads withAsked(List<Asked> reads) {
    return new LocalReads(reads, noticesAskedNanos, noticedIndex);
  }

  LocalReads withNoticed(long index) {
    return new LocalReads(asked, noticesAskedNanos, Math.max(noticedIndex, index));
  }

  LocalReads withNoticesFor(PeerId follower, long nowNanos) {
    SortedMap<PeerId, Long> more = new TreeMap<>(noticesAskedNanos);
    more.put(follower, nowNanos);
    return new LocalReads(asked, Collections.unmodifiableSortedMap(more), noticedIndex);
  }
}
