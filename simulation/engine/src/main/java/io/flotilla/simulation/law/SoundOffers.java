package io.flotilla.simulation.law;

import io.flotilla.raft.Effect;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import java.util.Set;

/**
 * An offer is the leader's half of a commit (decision 0123). So the leader offers only an entry of its own term that is on its disk,
 * and only to a follower with which it is a majority of a settled membership without a witness. {@link CommitmentByLeaders} checks
 * the follower's half, and {@link ConfirmedReads} the reads after an offer.
 */
public final class SoundOffers implements Law {
  /** The index that a message offers, or 0. */
  public static long offeredBy(RaftMessage message) {
    return switch (message) {
      case RaftMessage.Offer offer -> offer.durableIndex();
      case RaftMessage.ReadIndex answer when answer.readIndex() > answer.commitIndex() -> answer.readIndex();
      default -> 0;
    };
  }

  @Override
  public void stepped(Stepped stepped) {
    for (Effect effect : stepped.step().effects()) {
      if (effect instanceof Effect.Send(var follower, var message) && offeredBy(message) > 0) {
        checkEntry(stepped, offeredBy(message), message.term());
        checkGroup(stepped.after(), follower);
      }
    }
  }

  private static void checkEntry(Stepped stepped, long index, long term) {
    Law.require(stepped.after().role() instanceof Role.Leader && stepped.after().currentTerm() == term,
        "Sound offers: %s makes an offer, but does not lead in term %d", stepped.peer(), term);
    Law.require(stepped.after().log().matches(index, term),
        "Sound offers: %s offers entry %d, which is not of its term %d", stepped.peer(), index, term);
    Law.require(stepped.durable().holds(index, term), "Sound offers: %s offers entry %d, which is not on its disk", stepped.peer(), index);
  }

  private static void checkGroup(RaftState leader, PeerId follower) {
    Membership membership = leader.membership();
    Law.require(leader.settings().followerCommit(), "Sound offers: %s makes an offer, although the setting is off", leader.self());
    Law.require(Law.isQuorum(membership, Set.of(), voter -> voter.equals(leader.self()) || voter.equals(follower)),
        "Sound offers: %s and %s are not a majority of %s", leader.self(), follower, membership);
    Law.require(!membership.isJoint() && leader.log().membershipIndex() <= leader.commitIndex() && leader.lostNodes().isEmpty(),
        "Sound offers: %s makes an offer during a membership change or a recovery", leader.self());
    Law.require(membership.members().stream().noneMatch(member -> member.isWitness()),
        "Sound offers: %s makes an offer in a group with a witness", leader.self());
  }
}
