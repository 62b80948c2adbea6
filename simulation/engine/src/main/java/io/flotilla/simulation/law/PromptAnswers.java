package io.flotilla.simulation.law;

import io.flotilla.raft.Effect;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.Role;

/**
 * A follower answers a heartbeat of the current term in the same step and with the same round, even while it writes to its disk. The leader
 * needs the answer for its reads (§8) and for its quorum (thesis §6.2). The follower also answers an append at once if its entries are already
 * durable. {@link StalledReplicas} has the rule for a stalled follower.
 */
public final class PromptAnswers implements Law {
  @Override
  public void stepped(Stepped stepped) {
    if (stepped.received().isPresent() && stepped.received().get() instanceof RaftMessage.AppendEntries append
        && append.term() == stepped.after().currentTerm() && stepped.after().role() instanceof Role.Follower && !stepped.after().isStalled()) {
      long durableIndex = stepped.after().writes().durableIndex();
      boolean due = append.entries().isEmpty() || append.prevLogIndex() + append.entries().size() <= durableIndex;
      Law.require(!due || stepped.hasEffect(effect -> answers(effect, append)),
          "Prompt answers: %s, whose log is durable up to %d, does not answer %s", stepped.peer(), durableIndex, append);
    }
  }

  private static boolean answers(Effect effect, RaftMessage.AppendEntries append) {
    return effect instanceof Effect.Send(var to, var message) && to.equals(append.leaderId()) && switch (message) {
      case RaftMessage.AppendAccepted accepted -> accepted.round() == append.round();
      case RaftMessage.AppendRefused refused -> refused.round() == append.round();
      default -> false;
    };
  }
}
