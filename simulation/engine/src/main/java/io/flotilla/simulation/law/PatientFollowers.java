package io.flotilla.simulation.law;

import io.flotilla.raft.Effect;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.Role;
import io.flotilla.raft.Timer;
import java.time.Duration;

/**
 * A follower neither campaigns nor grants a pre-vote within an election timeout of its leader's last message or pulse.
 * After a pause of its own, it waits longer. {@link ElectionTimers} checks that it does not wait too long.
 */
public final class PatientFollowers implements Law {
  @Override
  public void stepped(Stepped stepped) {
    if (!(stepped.before().role() instanceof Role.Follower(var leaderId, var heardNanos, _, _)) || leaderId.isEmpty()) {
      return;
    }
    boolean campaigns = stepped.fired(Timer.ELECTION) && !(stepped.after().role() instanceof Role.Follower);
    if (campaigns || stepped.hasEffect(effect -> effect instanceof Effect.Send(_, RaftMessage.PreVoteGranted _))) {
      Duration silence = Duration.ofNanos(stepped.silenceOf(leaderId.get(), heardNanos.orElseThrow()));
      Duration patience = stepped.patience(stepped.before().settings().electionTimeoutMin());
      Law.require(silence.compareTo(patience) >= 0, "Patient followers: %s gives up %s after %s instead of %s",
          stepped.peer(), leaderId.get(), silence, patience);
    }
  }
}
