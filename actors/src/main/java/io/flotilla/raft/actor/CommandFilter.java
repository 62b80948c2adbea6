package io.flotilla.raft.actor;

import io.flotilla.raft.Contacts;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.machine.CommandCheck;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides which commands to refuse: those that are too large or malformed, and those for which there is no room. Not thread-safe. */
final class CommandFilter {
  private static final Logger LOG = LoggerFactory.getLogger(CommandFilter.class);

  private final ReplicaSpec replica;
  private final NodeBudget.Share budget;
  private CommandCheck check = CommandCheck.NONE;

  CommandFilter(ReplicaSpec replica, NodeBudget.Share budget) {
    this.replica = replica;
    this.budget = budget;
  }

  /** The state machine's check changes with the group's level. */
  void use(CommandCheck latest) {
    check = latest;
  }

  /**
   * The refusal, if the command is too large for any replica, or if this replica leads and has no room for it. Otherwise the core decides.
   *
   * @param stateBytes the current size of the state machine
   * @param inFlightBytes the current size of the commands that are accepted but not yet applied
   */
  Optional<Reply> maybeRefuse(RaftState state, Request.Propose propose, long stateBytes, long inFlightBytes) {
    long maxCommandBytes = replica.settings().maxCommandBytes();
    if (propose.command().length > maxCommandBytes) {
      return Optional.of(new Reply.TooLarge(propose.requestId(), maxCommandBytes));
    }
    if (!(state.role() instanceof Role.Leader leader) || leader.transfer().isPresent()) { // The next leader may have room.
      return Optional.empty();
    }
    if (!propose.reclaims() && forbidGrowth(state)) {
      return Optional.of(new Reply.DisksFull(propose.requestId()));
    }
    budget.use(stateBytes, inFlightBytes);
    if (!budget.hasRoomInFlight(WaitingProposals.costOf(propose)) || !budget.hasRoomForUnwritten()) {
      return Optional.of(new Reply.Overloaded(propose.requestId(), false));
    }
    if (!propose.reclaims() && !budget.hasRoomForState(WaitingProposals.costOf(propose))) {
      return Optional.of(new Reply.Overloaded(propose.requestId(), !budget.isRoomComing()));
    }
    // Until a new leader has applied an entry of its own term, its check may be that of a level that the group has left.
    return maybeRefuseMalformed(propose)
        .map(refusal -> hasAppliedOwnEntry(state) ? refusal : new Reply.NotLeader(propose.requestId()));
  }

  private static boolean hasAppliedOwnEntry(RaftState state) {
    return state.log().covers(state.lastApplied()) && state.log().termAt(state.lastApplied()) == state.currentTerm();
  }

  /** The client gets what it would get if the command were applied: a reply of the state machine, or an error if that throws. */
  Optional<Reply> maybeRefuseMalformed(Request.Propose propose) {
    try {
      return check.refusalOf(propose.command()).map(refusal -> RaftClientProtocol.refusedByCheck(propose.requestId(), refusal));
    } catch (RuntimeException failure) {
      LOG.error("{} refuses a command, because its check failed", replica, failure);
      return Optional.of(new Reply.Failed(propose.requestId()));
    }
  }

  /**
   * Whether the leader must refuse commands that make the state larger. Once a disk is full, the leader accepts them only if a majority of the
   * members have room and have answered recently. Otherwise a majority would soon be unable to write anything, deletions included. One full disk
   * of three does no harm: if it is the leader's, another member takes over once the leader fails. But a witness cannot take over, so it
   * does not make up for a full leader.
   */
  private boolean forbidGrowth(RaftState state) {
    Set<PeerId> full = state.observed().fullDisks();
    return state.knowsFullDisk() && !Contacts.isQuorumAlive(state,
        member -> !full.contains(member) && !(member.isWitness() && full.contains(state.self())), replica.clock().nanos());
  }
}
