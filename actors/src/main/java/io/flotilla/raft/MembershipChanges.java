package io.flotilla.raft;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Membership changes (§6). New members first join as learners until they have caught up. Then follows C_old,new, in which both majorities
 * decide, and finally C_new. A new leader that finds C_old,new in its log continues the change from there.
 */
final class MembershipChanges {
  private MembershipChanges() {}

  static Step onChangeMembership(RaftState state, Input.ChangeMembership change, long nowNanos) {
    if (!(state.role() instanceof Role.Leader leader)) {
      return Step.to(state, ended(change.requestId(), new Effect.ChangeOutcome.NotLeader(state.leaderId())));
    }
    Optional<String> objection = objection(state, leader, change).or(() -> Witnesses.objectionTo(change.voters()));
    if (objection.isPresent()) {
      return Step.to(state, ended(change.requestId(), new Effect.ChangeOutcome.Rejected(objection.get())));
    }
    Role.MembershipChange begun =
        new Role.MembershipChange(change.requestId(), change.voters(), change.learners(), state.log().lastIndex());
    return superseded(state, leader).then(next -> Step.to(next.withRole(leader.withChange(Optional.of(begun)))))
        .then(next -> advance(next, nowNanos));
  }

  private static Optional<String> objection(RaftState state, Role.Leader leader, Input.ChangeMembership change) {
    if (change.voters().isEmpty()) {
      return Optional.of("a group needs at least one voter");
    }
    if (!Collections.disjoint(change.voters(), change.learners())) {
      return Optional.of("a peer is a voter or a learner, not both: voters %s, learners %s"
          .formatted(change.voters(), change.learners()));
    }
    if (state.membership().isJoint()) {
      return Optional.of("another change is in progress, from %s to %s".formatted(state.membership().outgoing(),
          state.membership().voters()));
    }
    if (leader.change().filter(earlier -> target(earlier).equals(state.membership())).isPresent()) {
      return Optional.of("another change is in progress, to %s, and only has to be committed".formatted(state.membership().voters()));
    }
    return leader.transfer().isPresent() ? Optional.of("leadership is being transferred") : Optional.empty();
  }

  /** Rejects the earlier change, which is still waiting for its new voters to catch up. */
  private static Step superseded(RaftState state, Role.Leader leader) {
    return leader.change().map(earlier -> Step.to(state, ended(earlier.requestId(),
        new Effect.ChangeOutcome.Rejected("another change replaced this one before its new voters had caught up"))))
        .orElse(Step.to(state));
  }

  /** Takes the next step of the current change if the previous one is committed (§6: one change at a time). */
  static Step advance(RaftState state, long nowNanos) {
    if (!(state.role() instanceof Role.Leader leader) || state.log().membershipIndex() > state.commitIndex()
        || state.commitIndex() < leader.termStartIndex()) {
      return Step.to(state);
    }
    Membership current = state.membership();
    if (current.isJoint()) {
      return enter(state, Membership.of(current.voters(), current.learners()), nowNanos);
    }
    if (!current.isVoter(state.self())) {
      return leaveGroup(state, leader, nowNanos);
    }
    return leader.change().isPresent() ? towards(state, leader, leader.change().get(), nowNanos) : Step.to(state);
  }

  private static Step towards(RaftState state, Role.Leader leader, Role.MembershipChange change, long nowNanos) {
    Membership current = state.membership();
    Membership target = target(change);
    boolean confirmed = state.log().membershipIndex() > change.requestedAfterIndex();
    if (current.equals(target) && !confirmed) {
      // A deposed leader may still have the requested membership in its log although its successor has another one. Only a commit proves the
      // answer.
      return enter(state, target, nowNanos);
    }
    if (current.equals(target)) {
      return Step.to(state.withRole(leader.withChange(Optional.empty())),
          ended(change.requestId(), new Effect.ChangeOutcome.Done()));
    }
    SortedSet<PeerId> newcomers = new TreeSet<>(target.members());
    newcomers.removeAll(current.members());
    if (!newcomers.isEmpty()) {
      SortedSet<PeerId> learners = new TreeSet<>(current.learners());
      learners.addAll(newcomers);
      return enter(state, Membership.of(current.voters(), learners), nowNanos);
    }
    if (!haveCaughtUp(state, leader, change.voters())) {
      return Step.to(state);
    }
    boolean sameVoters = current.voters().equals(target.voters());
    return enter(state, sameVoters ? target : new Membership(target.voters(), current.voters(), target.learners()), nowNanos);
  }

  /** Whether the new voters have caught up. Otherwise the group could not commit until they had (thesis §4.2.1). */
  private static boolean haveCaughtUp(RaftState state, Role.Leader leader, SortedSet<PeerId> voters) {
    return voters.stream().filter(peer -> !state.membership().isVoter(peer)).allMatch(peer -> {
      Progress progress = leader.followers().get(peer);
      return progress.mode() instanceof Progress.Mode.Replicating && progress.matchIndex() >= state.catchUpMark().index();
    });
  }

  /** Appends the membership to the log, which puts it in force at once (§6). */
  private static Step enter(RaftState state, Membership membership, long nowNanos) {
    LogEntry.Reconfiguration entry =
        new LogEntry.Reconfiguration(state.log().lastIndex() + 1, state.currentTerm(), membership);
    return Replication.append(Replication.withFollowersOf(state, membership, nowNanos), List.of(entry), nowNanos);
  }

  /**
   * A leader that is not in C_new leads until C_new is committed (§6). Then it answers the request and hands over.
   *
   * <p>If this leader inherited C_new, the caller may have asked for a different membership. It is told to retry with the next leader.
   */
  private static Step leaveGroup(RaftState state, Role.Leader leader, long nowNanos) {
    Step answered = leader.change().map(change -> Step.to(state.withRole(leader.withChange(Optional.empty())),
        ended(change.requestId(), target(change).equals(state.membership())
            ? new Effect.ChangeOutcome.Done() : new Effect.ChangeOutcome.NotLeader(Optional.empty())))).orElse(Step.to(state));
    return answered.then(next -> Transfers.leave(next, nowNanos));
  }

  private static Membership target(Role.MembershipChange change) {
    return Membership.of(change.voters(), change.learners());
  }

  private static Effect ended(long requestId, Effect.ChangeOutcome outcome) {
    return new Effect.MembershipChangeEnded(requestId, outcome);
  }
}
