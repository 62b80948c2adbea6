package io.flotilla.simulation.law;

import io.flotilla.raft.Effect;
import io.flotilla.raft.Input;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.ReadRounds.Reader;
import io.flotilla.raft.Role;
import java.util.HashMap;
import java.util.Map;

/**
 * A follower serves a read only after the leader has answered the question for that very read, and only once it has committed the
 * index in that answer (thesis §6.4). So the read sees all that any replica had committed when it arrived. No two questions of a
 * replica have the same id, even across restarts. {@link ConfirmedReads} checks the leader's answers.
 */
public final class ReadsAtFollowers implements Law {
  private final Map<Reader, Long> committedWhenAsked = new HashMap<>();
  private final Map<Reader, Long> answers = new HashMap<>();
  private long committedIndex;

  @Override
  public void stepped(Stepped stepped) {
    committedIndex = Math.max(committedIndex, stepped.after().commitIndex());
    if (stepped.input() instanceof Input.Received(RaftMessage.ReadIndex answer)) {
      answers.merge(new Reader(stepped.peer(), answer.readId()), answer.readIndex(), Math::min);
    }
    for (Effect effect : stepped.step().effects()) {
      if (effect instanceof Effect.Send(_, RaftMessage.AskReadIndex ask)) {
        onAsked(stepped, new Reader(stepped.peer(), ask.readId()));
      } else if (effect instanceof Effect.ReadReady ready && !(stepped.before().role() instanceof Role.Leader)) {
        ready.readIds().forEach(readId -> check(stepped, new Reader(stepped.peer(), readId)));
      }
    }
  }

  private void onAsked(Stepped stepped, Reader reader) {
    Law.require(!stepped.peer().isWitness(), "Reads at followers: the witness %s takes a read", stepped.peer());
    Law.require(committedWhenAsked.put(reader, committedIndex) == null, "Reads at followers: %s is asked for twice", reader);
  }

  private void check(Stepped stepped, Reader reader) {
    Long answer = answers.remove(reader);
    Law.require(answer != null, "Reads at followers: %s is served without an answer of the leader", reader);
    long needed = Math.max(answer, committedWhenAsked.get(reader));
    Law.require(stepped.after().commitIndex() >= needed, "Reads at followers: %s is served at %d, but must see %d", reader,
        stepped.after().commitIndex(), needed);
  }
}
