package io.flotilla.simulation.law;

import io.flotilla.raft.Effect;
import io.flotilla.raft.Input;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.Progress;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;

/**
 * Entries that arrive while the leader writes to its disk are sent together (thesis §10.2.2). A follower with unanswered appends does not get
 * another one for each proposal or each answer.
 *
 * <p>Once it is known where the logs meet, new entries are sent at once if the follower has answered everything, or if the leader is not
 * writing. Only the limits on unanswered appends and bytes may delay them.
 */
public final class PacedAppends implements Law {
  @Override
  public void stepped(Stepped stepped) {
    if (!(stepped.after().role() instanceof Role.Leader leader)) {
      return;
    }
    boolean proposed = stepped.input() instanceof Input.Propose;
    boolean accepted = stepped.received().isPresent() && stepped.received().get() instanceof RaftMessage.AppendAccepted;
    leader.followers().forEach((follower, progress) -> {
      if ((proposed || accepted) && isWriting(stepped.before())) {
        checkHeldBack(stepped, follower, progress);
      }
      checkSent(stepped.peer(), stepped.after(), follower, progress);
    });
  }

  private static void checkHeldBack(Stepped stepped, PeerId follower, Progress progress) {
    int sentNow = 0;
    for (Effect effect : stepped.step().effects()) {
      if (effect instanceof Effect.Send(var to, RaftMessage.AppendEntries append) && to.equals(follower) && !append.entries().isEmpty()) {
        sentNow++;
      }
    }
    Law.require(sentNow == 0 || !(progress.mode() instanceof Progress.Mode.Replicating(var underWay)) || underWay.size() <= sentNow,
        "Paced appends: %s is writing, and sends %s another append before it has answered the last one: %s", stepped.peer(), follower, progress);
  }

  private static void checkSent(PeerId leader, RaftState state, PeerId follower, Progress progress) {
    boolean mayWait = !(progress.mode() instanceof Progress.Mode.Replicating(var underWay))
        || underWay.size() >= state.settings().maxInFlightAppends()
        || !progress.pace().hasRoom(state.settings())
        || (!underWay.isEmpty() && isWriting(state));
    Law.require(mayWait || progress.nextIndex() > Law.lastIndexFor(state, follower),
        "Paced appends: %s does not send the entries after %d to %s: %s", leader, progress.nextIndex() - 1, follower, progress);
  }

  private static boolean isWriting(RaftState state) {
    return !state.writes().pending().isEmpty();
  }
}
