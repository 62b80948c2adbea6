package io.flotilla.simulation.law;

import io.flotilla.raft.Effect;
import io.flotilla.raft.Input;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The answer to a change of membership or leadership is true. "Done" means that the group's committed membership was the requested one at some
 * moment after the request, or that the requested leader leads. "Rejected" means that the change is not in progress.
 */
public final class TruthfulOutcomes implements Law {
  private record Request(PeerId peer, long requestId) {}

  /** The requested membership, and the index of the group's latest committed one when the request arrived. */
  private record Wanted(Membership membership, long committedAt) {}

  private final Map<Request, Wanted> memberships = new HashMap<>();
  /** Committed memberships of the whole group, by index. */
  private final TreeMap<Long, Membership> committed = new TreeMap<>(Map.of(0L, Membership.NONE));
  private final Map<Request, PeerId> successors = new HashMap<>();

  @Override
  public void stepped(Stepped stepped) {
    if (stepped.input() instanceof Input.Started) {
      committed.putIfAbsent(stepped.before().log().baseIndex(), stepped.before().log().baseMembership());
      return;
    }
    noteCommitted(stepped.before(), stepped.after());
    switch (stepped.input()) {
      case Input.ChangeMembership(var requestId, var voters, var learners) ->
          memberships.put(new Request(stepped.peer(), requestId), new Wanted(Membership.of(voters, learners), committed.lastKey()));
      case Input.TransferLeadership(var requestId, var target) -> successors.put(new Request(stepped.peer(), requestId), target);
      default -> { }
    }
    for (Effect effect : stepped.step().effects()) {
      switch (effect) {
        case Effect.MembershipChangeEnded(var requestId, var outcome) ->
            checkChange(stepped, requestId, memberships.remove(new Request(stepped.peer(), requestId)), outcome);
        case Effect.TransferEnded(var requestId, Effect.ChangeOutcome.Done _) ->
            checkTransfer(stepped, successors.remove(new Request(stepped.peer(), requestId)));
        case Effect.TransferEnded(var _, Effect.ChangeOutcome.Rejected(var reason)) -> checkRejectedTransfer(stepped, reason);
        default -> { }
      }
    }
  }

  private void noteCommitted(RaftState before, RaftState after) {
    for (long index = Math.max(before.commitIndex(), after.log().baseIndex()) + 1; index <= after.commitIndex(); index++) {
      if (after.log().entry(index) instanceof LogEntry.Reconfiguration(var at, var _, var membership)) {
        committed.putIfAbsent(at, membership);
      }
    }
  }

  private void checkChange(Stepped stepped, long requestId, Wanted wanted, Effect.ChangeOutcome outcome) {
    boolean isRefused = stepped.input() instanceof Input.ChangeMembership(var asked, var _, var _) && asked == requestId;
    boolean isTrue = switch (outcome) {
      case Effect.ChangeOutcome.Done _ -> committed.tailMap(wanted.committedAt, true).containsValue(wanted.membership);
      case Effect.ChangeOutcome.Rejected _ -> isRefused || !goalOf(stepped.before().log().membership()).equals(wanted.membership);
      case Effect.ChangeOutcome.NotLeader _, Effect.ChangeOutcome.OutcomeUnknown _ -> true;
    };
    Law.require(isTrue, "Truthful outcomes: %s reports %s for a change to %s, but the group's memberships since the request are %s",
        stepped.peer(), outcome, wanted.membership, committed.tailMap(wanted.committedAt, true));
  }

  /** C_new, from the moment that C_old,new is in the log. */
  private static Membership goalOf(Membership membership) {
    return Membership.of(membership.voters(), membership.learners());
  }

  /** A target that was told to campaign may still win, unless another server already leads. */
  private static void checkRejectedTransfer(Stepped stepped, String reason) {
    boolean told = stepped.before().role() instanceof Role.Leader leader && leader.transfer().filter(Role.Transfer::told).isPresent();
    boolean isRefused = stepped.input() instanceof Input.TransferLeadership;
    boolean hasSuccessor = stepped.after().leaderId().filter(leaderId -> !leaderId.equals(stepped.peer())).isPresent();
    Law.require(!told || isRefused || hasSuccessor, "Truthful outcomes: %s reports a transfer as rejected (%s), but told the target to campaign",
        stepped.peer(), reason);
  }

  private static void checkTransfer(Stepped stepped, PeerId wanted) {
    Law.require(stepped.after().leaderId().equals(Optional.of(wanted)),
        "Truthful outcomes: %s reports that %s leads, but the leader that it knows is %s", stepped.peer(), wanted, stepped.after().leaderId());
  }
}
