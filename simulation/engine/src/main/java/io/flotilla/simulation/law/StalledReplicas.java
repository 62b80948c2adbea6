package io.flotilla.simulation.law;

import io.flotilla.raft.Effect;
import io.flotilla.raft.Health;
import io.flotilla.raft.Input;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;

/**
 * A stalled replica neither campaigns nor votes. As a follower, it takes no entries and no snapshot, and it answers its
 * leader only until the group commits without it. Only a prompt follower confirms entries in its answer to a heartbeat.
 */
public final class StalledReplicas implements Law {
  @Override
  public void stepped(Stepped stepped) {
    RaftState after = stepped.after();
    if (after.observed().health() == Health.PROMPT || stepped.before().role() instanceof Role.Leader) {
      return;
    }
    if (after.isStalled()) {
      checkAside(stepped);
    }
    if (stepped.input() instanceof Input.Received(RaftMessage.AppendEntries append) && append.term() == after.currentTerm()) {
      checkAnswer(stepped, append);
    }
  }

  private static void checkAside(Stepped stepped) {
    RaftState after = stepped.after();
    Law.require(after.role() instanceof Role.Follower, "Stalled replicas: %s is %s", stepped.peer(), after.role().label());
    boolean votes = after.votedFor().isPresent() && stepped.hasEffect(Effect.Persist.class::isInstance);
    Law.require(!votes && !stepped.hasEffect(effect -> effect instanceof Effect.Send(_, RaftMessage.PreVoteGranted _)),
        "Stalled replicas: %s writes or votes after %s", stepped.peer(), stepped.input());
    Law.require(!stepped.hasEffect(StalledReplicas::takesData), "Stalled replicas: %s takes %s", stepped.peer(), stepped.input());
  }

  private static boolean takesData(Effect effect) {
    return effect instanceof Effect.StoreSnapshotChunk || (effect instanceof Effect.Persist write && !write.entries().isEmpty());
  }

  private static void checkAnswer(Stepped stepped, RaftMessage.AppendEntries append) {
    boolean confirms = stepped.hasEffect(
        effect -> effect instanceof Effect.Send(_, RaftMessage.AppendAccepted accepted) && accepted.matchIndex() > 0);
    Law.require(!confirms || !append.entries().isEmpty(), "Stalled replicas: %s hides that it is slow", stepped.peer());
    boolean isLeftBehind = append.leaderCommit() > stepped.after().log().lastIndex();
    Law.require(!stepped.after().isStalled() || stepped.hasEffect(Effect.Send.class::isInstance) != isLeftBehind,
        "Stalled replicas: %s, with %s, %s %s", stepped.peer(), stepped.after().log(), isLeftBehind ? "answers" : "ignores", append);
  }
}
