package io.flotilla.raft;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The role in this term (§5.1).
 *
 * <p>Follower -> PreCandidate, Candidate -> PreCandidate: the election timeout passes. PreCandidate -> Candidate, Candidate -> Leader: a
 * majority granted its pre-votes or votes. PreCandidate -> Leader: votes for its last candidacy arrive late and complete a majority. Any ->
 * Follower: a higher term arrives, or a message from the leader of this term. Leader -> Follower: also if a majority no longer answers. Follower ->
 * Candidate: the leader hands over. PreCandidate -> Follower: another pre-candidate goes first.
 */
public sealed interface Role {
  /**
   * Answers leaders and candidates.
   *
   * @param heardLeaderNanos when this replica last heard from a leader, on the clock of {@link RaftCore#step}. After a restart it is the time of
   *     the start, because the replica may have confirmed a leader before the crash, and that leader's lease relies on it (thesis §6.4.1)
   * @param incoming the snapshot that a leader is sending
   * @param handingOver the leadership transfer that was in progress when this replica stepped down. It is kept until the successor is known or
   *     an election timeout has passed
   */
  record Follower(Optional<PeerId> leaderId, Optional<Long> heardLeaderNanos, Optional<IncomingSnapshot> incoming,
      Optional<Transfer> handingOver) implements Role {
    /** A follower of that leader, or of none yet. It has not heard from a leader. */
    static Follower of(Optional<PeerId> leaderId) {
      return new Follower(leaderId, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** A complete snapshot is being installed. Until that is done, the log accepts no entries. */
    boolean installing() {
      return incoming.map(IncomingSnapshot::installing).orElse(false);
    }

    Follower withLeader(Optional<PeerId> other) {
      return new Follower(other, heardLeaderNanos, incoming, handingOver);
    }

    /** The leader of this term sent a message, which ends a transfer of the leadership. */
    Follower heard(PeerId leader, long nowNanos) {
      return new Follower(Optional.of(leader), Optional.of(nowNanos), incoming, Optional.empty());
    }

    Follower withIncoming(IncomingSnapshot snapshot) {
      return new Follower(leaderId, heardLeaderNanos, Optional.of(snapshot), handingOver);
    }

    Follower withoutIncoming() {
      return new Follower(leaderId, heardLeaderNanos, Optional.empty(), handingOver);
    }

    Follower withoutTransfer() {
      return new Follower(leaderId, heardLeaderNanos, incoming, Optional.empty());
    }
  }

  /**
   * Asks the voters whether it could win, without starting a new term (thesis §9.6).
   *
   * @param insists refuses pre-votes to servers that it outranks. True only for its first attempt, until another server refuses it
   * @param candidacy its candidacy in this term if that timed out and no other role came in between. Late votes for it still count
   */
  record PreCandidate(SortedSet<PeerId> votesGranted, boolean insists, Optional<Candidate> candidacy) implements Role {
    public PreCandidate {
      votesGranted = Collections.unmodifiableSortedSet(new TreeSet<>(votesGranted));
    }

    PreCandidate withVoteOf(PeerId voter) {
      return new PreCandidate(with(votesGranted, voter), insists, candidacy);
    }

    PreCandidate withoutInsisting() {
      return new PreCandidate(votesGranted, false, candidacy);
    }

    PreCandidate withCandidacy(Candidate newCandidacy) {
      return new PreCandidate(votesGranted, insists, Optional.of(newCandidacy));
    }
  }

  /** Campaigns for votes. {@code leadershipTransfer} is true if the leader asked it to. */
  record Candidate(SortedSet<PeerId> votesGranted, boolean leadershipTransfer) implements Role {
    public Candidate {
      votesGranted = Collections.unmodifiableSortedSet(new TreeSet<>(votesGranted));
    }

    Candidate withVoteOf(PeerId voter) {
      return new Candidate(with(votesGranted, voter), leadershipTransfer);
    }
  }

  /**
   * Accepts proposals and replicates them.
   *
   * @param termStartIndex the index of this leader's no-op. Once it is committed, the leader knows what is committed (§8)
   * @param followers all other members of the latest membership in the log. The map is not copied, so the caller must not change it
   * @param reads linearizable reads and the rounds that confirm them
   * @param change the current membership change
   * @param transfer the current leadership transfer. Until it ends, the leader refuses proposals
   * @param witnessFeed used only while a follower is a witness
   */
  record Leader(long termStartIndex, SortedMap<PeerId, Progress> followers, ReadRounds reads,
      Optional<MembershipChange> change, Optional<Transfer> transfer, WitnessFeed witnessFeed, Offers offers) implements Role {
    public Leader {
      followers = Collections.unmodifiableSortedMap(followers);
    }

    boolean hasWitness() {
      for (PeerId follower : followers.keySet()) {
        if (follower.isWitness()) {
          return true;
        }
      }
      return false;
    }

    Leader withWitnessFeed(WitnessFeed newFeed) {
      return new Leader(termStartIndex, followers, reads, change, transfer, newFeed, offers);
    }

    Leader withFollower(PeerId peer, Progress progress) {
      SortedMap<PeerId, Progress> all = new TreeMap<>(followers);
      all.put(peer, progress);
      return withFollowers(all);
    }

    Leader withFollowers(SortedMap<PeerId, Progress> newFollowers) {
      return new Leader(termStartIndex, newFollowers, reads, change, transfer, witnessFeed, offers);
    }

    Leader withReads(ReadRounds newReads) {
      return new Leader(termStartIndex, followers, newReads, change, transfer, witnessFeed, offers);
    }

    Leader withOffers(Offers newOffers) {
      return new Leader(termStartIndex, followers, reads, change, transfer, witnessFeed, newOffers);
    }

    Leader withChange(Optional<MembershipChange> newChange) {
      return new Leader(termStartIndex, followers, reads, newChange, transfer, witnessFeed, offers);
    }

    Leader withTransfer(Optional<Transfer> newTransfer) {
      return new Leader(termStartIndex, followers, reads, change, newTransfer, witnessFeed, offers);
    }
  }

  /**
   * A requested change of membership.
   *
   * @param voters the voters at the end of the change
   * @param learners the learners at the end of the change
   * @param requestedAfterIndex last index of the log when the request arrived
   */
  record MembershipChange(long requestId, SortedSet<PeerId> voters, SortedSet<PeerId> learners, long requestedAfterIndex) {}

  /**
   * A leadership transfer.
   *
   * @param requestId empty if the leader itself started the transfer because it leaves the group or is stalled
   * @param told whether {@link RaftMessage.TimeoutNow} was sent to the target
   */
  record Transfer(Optional<Long> requestId, PeerId target, boolean told) {
    Transfer withTold() {
      return new Transfer(requestId, target, true);
    }
  }

  /** The role's name in logs and in the REST API. */
  default String label() {
    return switch (this) {
      case Follower _ -> "follower";
      case PreCandidate _ -> "pre-candidate";
      case Candidate _ -> "candidate";
      case Leader _ -> "leader";
    };
  }

  private static SortedSet<PeerId> with(SortedSet<PeerId> peers, PeerId peer) {
    SortedSet<PeerId> more = new TreeSet<>(peers);
    more.add(peer);
    return more;
  }
}
