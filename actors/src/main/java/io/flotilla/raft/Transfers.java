package io.flotilla.raft;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Leadership transfer (thesis §3.10): the leader refuses new proposals, lets the target catch up, and then tells it to campaign. */
final class Transfers {
  private Transfers() {}

  static Step onTransferLeadership(RaftState state, Input.TransferLeadership wanted, long nowNanos) {
    if (!(state.role() instanceof Role.Leader leader)) {
      return Step.to(state,
          new Effect.TransferEnded(wanted.requestId(), new Effect.ChangeOutcome.NotLeader(state.leaderId())));
    }
    if (wanted.target().equals(state.self())) {
      return Step.to(state, new Effect.TransferEnded(wanted.requestId(), new Effect.ChangeOutcome.Done()));
    }
    Optional<String> objection = objection(state, leader, wanted);
    if (objection.isPresent()) {
      return Step.to(state,
          new Effect.TransferEnded(wanted.requestId(), new Effect.ChangeOutcome.Rejected(objection.get())));
    }
    return begin(state, new Role.Transfer(Optional.of(wanted.requestId()), wanted.target(), false), nowNanos);
  }

  /**
   * Hands over because the committed membership does not include this leader. The successor is the voter that has least to catch up. Without a
   * transfer the group would have no leader for an election timeout.
   */
  static Step leave(RaftState state, long nowNanos) {
    Role.Leader leader = Replication.leader(state);
    if (leader.transfer().isPresent()) {
      return Step.to(state);
    }
    List<PeerId> candidates = state.membership().voters().stream().filter(voter -> !voter.isWitness()).toList();
    PeerId successor = Collections.max(candidates, Comparator
        .<PeerId>comparingLong(voter -> leader.followers().get(voter).heldIndex())
        .thenComparingLong(voter -> leader.followers().get(voter).lastHeardNanos()));
    return begin(state, new Role.Transfer(Optional.empty(), successor, false), nowNanos);
  }

  static Step begin(RaftState state, Role.Transfer transfer, long nowNanos) {
    Duration limit = state.settings().electionTimeoutMax();
    return Step.to(state.withRole(Replication.leader(state).withTransfer(Optional.of(transfer))),
        new Effect.SetTimer(Timer.TRANSFER, limit, limit))
        .then(next -> Replication.sendIfDue(next, transfer.target(), nowNanos))
        .then(next -> maybeTell(next, transfer.target()));
  }

  private static Optional<String> objection(RaftState state, Role.Leader leader, Input.TransferLeadership wanted) {
    if (leader.transfer().isPresent()) {
      return Optional.of("leadership is being transferred to " + leader.transfer().get().target());
    }
    if (leader.change().isPresent() || state.membership().isJoint()) {
      return Optional.of("the membership is being changed");
    }
    if (!state.membership().voters().contains(wanted.target())) {
      return Optional.of("%s is not a voter of this group; the voters are %s".formatted(wanted.target(),
          state.membership().voters()));
    }
    if (wanted.target().isWitness()) {
      return Optional.of("%s is a witness, which never leads".formatted(wanted.target()));
    }
    return Optional.empty();
  }

  /** Tells the target to campaign once it has the leader's whole log. Then no voter can refuse it for an outdated log. */
  static Step maybeTell(RaftState state, PeerId peer) {
    if (!(state.role() instanceof Role.Leader leader)) {
      return Step.to(state);
    }
    Optional<Role.Transfer> ready = leader.transfer().filter(transfer -> !transfer.told()
        && transfer.target().equals(peer) && leader.followers().get(peer).heldIndex() == state.log().lastIndex());
    return ready.map(transfer -> {
      Role told = leader.withTransfer(Optional.of(transfer.withTold()));
      return Step.to(Reads.forfeitLease(state.withRole(told)),
          new Effect.Send(peer, new RaftMessage.TimeoutNow(state.currentTerm(), state.self())));
    }).orElse(Step.to(state));
  }

  /**
   * The target did not take over in time. The leader continues, unless it is no longer a member, or is stalled and can be replaced.
   * If the target was told to campaign, it may still do so and win, so the outcome is unknown.
   */
  static Step onTimeout(RaftState state, long nowNanos) {
    if (!(state.role() instanceof Role.Leader leader) || leader.transfer().isEmpty()) {
      return Step.to(state);
    }
    Role.Transfer transfer = leader.transfer().get();
    Step ended = ended(state.withRole(leader.withTransfer(Optional.empty())), transfer, transfer.told()
        ? new Effect.ChangeOutcome.OutcomeUnknown()
        : new Effect.ChangeOutcome.Rejected("%s did not catch up within %s".formatted(transfer.target(), state.settings().electionTimeoutMax())));
    return state.membership().isVoter(state.self()) && Stalls.successorOf(state, nowNanos).isEmpty()
        ? ended
        : ended.then(next -> RoleChanges.becomeFollower(next, next.currentTerm(), Optional.empty()));
  }

  /** Ends the transfer once the next leader is known. */
  static Step succeeded(RaftState state, Role.Transfer transfer, PeerId leaderId) {
    return ended(state, transfer, leaderId.equals(transfer.target())
        ? new Effect.ChangeOutcome.Done()
        : new Effect.ChangeOutcome.Rejected("%s was elected instead of %s".formatted(leaderId, transfer.target())));
  }

  /** Ends the transfer with an unknown outcome, because this replica has seen no successor for an election timeout. */
  static Step abandoned(RaftState state) {
    return state.role() instanceof Role.Follower follower && follower.handingOver().isPresent()
        ? ended(state.withRole(follower.withoutTransfer()), follower.handingOver().get(), new Effect.ChangeOutcome.OutcomeUnknown())
        : Step.to(state);
  }

  private static Step ended(RaftState state, Role.Transfer transfer, Effect.ChangeOutcome outcome) {
    return transfer.requestId().map(requestId -> Step.to(state, new Effect.TransferEnded(requestId, outcome))).orElse(Step.to(state));
  }
}
