package io.flotilla.raft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a leader keeps for {@link FollowerCommit}.
 *
 * @param highestIndex the highest offer of this term. A follower may have committed it, and answered clients
 * @param indexes the latest offer to each follower
 * @param untold the proposals of other nodes that wait for the leader's sync, by index
 * @param leaseReadNanos when the latest lease read arrived
 */
public record Offers(long highestIndex, SortedMap<PeerId, Long> indexes, List<Untold> untold, OptionalLong leaseReadNanos) {
  /** A proposal whose node does not know its index yet. */
  public record Untold(Input.Origin origin, long index) {}

  static final Offers NONE = new Offers(0, Collections.emptySortedMap(), List.of(), OptionalLong.empty());

  /** Keeps an offer within an ordinary frame. Only the leader answers additional proposals. */
  private static final int MAX_UNTOLD = 4096;
  private static final long PAUSE_AFTER_LEASE_READ_NANOS = Duration.ofSeconds(1).toNanos();

  public Offers {
    untold = List.copyOf(untold);
  }

  /** A lease read needs no round trip, unless it must wait for the commit of an offer. */
  boolean wouldDelayLeaseReads(long nowNanos) {
    return leaseReadNanos.isPresent() && nowNanos - leaseReadNanos.getAsLong() < PAUSE_AFTER_LEASE_READ_NANOS;
  }

  boolean covers(PeerId follower, long index) {
    return indexes.getOrDefault(follower, 0L) >= index;
  }

  List<RaftMessage.ProposalIndex> proposalsOf(PeerId follower, long lastIndex) {
    List<RaftMessage.ProposalIndex> proposals = new ArrayList<>();
    for (Untold proposal : untold) {
      if (proposal.index <= lastIndex && proposal.origin.node().equals(follower.node())) {
        proposals.add(new RaftMessage.ProposalIndex(proposal.origin.runId(), proposal.origin.requestId(), proposal.index));
      }
    }
    return proposals;
  }

  Offers withUntold(List<Untold> proposals) {
    List<Untold> more = new ArrayList<>(untold);
    more.addAll(proposals.subList(0, Math.min(proposals.size(), MAX_UNTOLD - untold.size())));
    return new Offers(highestIndex, indexes, more, leaseReadNanos);
  }

  Offers withoutUntoldUpTo(long lastIndex) {
    int done = 0;
    while (done < untold.size() && untold.get(done).index <= lastIndex) {
      done++;
    }
    return done == 0 ? this : new Offers(highestIndex, indexes, untold.subList(done, untold.size()), leaseReadNanos);
  }

  Offers withOffered(PeerId follower, long index) {
    SortedMap<PeerId, Long> more = new TreeMap<>(indexes);
    more.put(follower, index);
    return new Offers(Math.max(highestIndex, index), Collections.unmodifiableSortedMap(more), untold, leaseReadNanos);
  }

  Offers withLeaseRead(long nowNanos) {
    return new Offers(highestIndex, indexes, untold, OptionalLong.of(nowNanos));
  }
}
