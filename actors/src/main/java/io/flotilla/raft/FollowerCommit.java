package io.flotilla.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Lets a follower commit a round trip before its leader could tell it (decision 0123). With three voters, an entry is committed
 * once the leader and one follower have it on disk. The leader <i>offers</i> its half after its own sync, and the follower adds
 * the other half. So the follower counts the same majority as {@link Replication#maybeCommit} does later.
 *
 * <p>From then on, a client may have seen an entry that the leader has not committed. So {@link Reads} must cover each offer.
 * Offers are never repeated: a lost one costs only time.
 */
final class FollowerCommit {
  private FollowerCommit() {}

  /** A write of this replica is durable. */
  static Step onPersisted(RaftState state, long nowNanos) {
    return state.role() instanceof Role.Leader leader ? makeOffers(state, leader, nowNanos) : commitSynced(state);
  }

  // The leader

  /** Notes the indexes that the proposals of other nodes got. */
  static RaftState withAccepted(RaftState state, List<Input.Proposal> proposals, long firstIndex) {
    List<Offers.Untold> untold = new ArrayList<>();
    for (int i = 0; i < proposals.size(); i++) {
      Optional<Input.Origin> origin = proposals.get(i).origin();
      if (origin.isPresent()) {
        untold.add(new Offers.Untold(origin.get(), firstIndex + i));
      }
    }
    Role.Leader leader = Replication.leader(state);
    return untold.isEmpty() ? state : state.withRole(leader.withOffers(leader.offers().withUntold(untold)));
  }

  /** Only a follower with waiting proposals or queries gets an offer. */
  private static Step makeOffers(RaftState state, Role.Leader leader, long nowNanos) {
    long index = state.writes().durableIndex();
    Offers offers = leader.offers();
    List<Effect> sends = new ArrayList<>();
    for (PeerId follower : leader.followers().keySet()) {
      List<RaftMessage.ProposalIndex> proposals = offers.proposalsOf(follower, index);
      boolean waits = !proposals.isEmpty() || CommitNotices.areWantedBy(state, follower, nowNanos);
      if (waits && mayOffer(state, follower, index, nowNanos)) {
        offers = offers.withOffered(follower, index);
        sends.add(new Effect.Send(follower, new RaftMessage.Offer(state.currentTerm(), state.self(), index, proposals)));
      }
    }
    return new Step(state.withRole(leader.withOffers(offers.withoutUntoldUpTo(index))), sends);
  }

  /** Whether the follower's sync would commit the entry at {@code index}, which must be on the leader's disk. */
  static boolean mayOffer(RaftState state, PeerId follower, long index, long nowNanos) {
    Role.Leader leader = Replication.leader(state);
    if (!state.settings().followerCommit() || index <= state.commitIndex() || leader.offers().wouldDelayLeaseReads(nowNanos)) {
      return false;
    }
    boolean isOfOwnTerm = index >= leader.termStartIndex(); // §5.4.2: only entries of the current term commit by counting
    boolean areQuorum = state.hasQuorum(peer -> peer.equals(state.self()) || peer.equals(follower));
    return isOfOwnTerm && areQuorum && hasPlainMajorities(state, leader) && keepsUp(state, follower);
  }

  /** A follower cannot follow the leader's count during a membership change or a recovery, or with a witness. */
  private static boolean hasPlainMajorities(RaftState state, Role.Leader leader) {
    boolean isChanging = state.membership().isJoint() || state.log().membershipIndex() > state.commitIndex();
    return !isChanging && state.lostNodes().isEmpty() && !leader.hasWitness();
  }

  /**
   * A follower that has lost its log holds nothing. It may have forgotten a vote too, so it must not count itself. An offer to a
   * follower with a slow disk would only delay reads.
   */
  private static boolean keepsUp(RaftState state, PeerId follower) {
    Progress progress = Replication.leader(state).followers().get(follower);
    boolean isSlow = state.liveness().slowNanos().getOrDefault(follower, Long.MIN_VALUE) >= progress.lastHeardNanos();
    return progress.mode() instanceof Progress.Mode.Replicating && progress.heldIndex() > 0 && !isSlow;
  }

  // The follower

  /** The leader of the current term has offered this index. The entries may not have arrived yet. */
  static Step onOffer(RaftState state, long index) {
    return commitSynced(state.withOffer(state.offer().raisedTo(state.currentTerm(), index)));
  }

  /** The leader has committed with the other follower. No notice follows an offer, so a slow disk would otherwise delay this node. */
  static Step onLeaderCommit(RaftState state, long leaderCommit) {
    return maybeCommit(state, Math.min(leaderCommit, state.log().lastIndex()));
  }

  private static Step commitSynced(RaftState state) {
    return maybeCommit(state, state.writes().durableIndex());
  }

  /**
   * Commits the offer as far as a second disk holds it. This log equals the leader's up to any entry of the leader's term (§5.3).
   * In a later term, this replica may have voted for a candidate that lacks the entry.
   */
  private static Step maybeCommit(RaftState state, long heldIndex) {
    ReceivedOffer offer = state.offer();
    long index = Math.min(offer.index(), heldIndex);
    if (index <= state.commitIndex() || offer.term() != state.currentTerm()) {
      return Step.to(state);
    }
    boolean matches = state.log().termAt(index) == offer.term();
    return matches && Following.mayApply(state) ? Following.commit(state, index) : Step.to(state);
  }
}
