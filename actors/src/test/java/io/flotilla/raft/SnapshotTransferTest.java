package io.flotilla.raft;

import static io.flotilla.raft.CoreFixture.N2;
import static io.flotilla.raft.CoreFixture.N3;
import static io.flotilla.raft.CoreFixture.SELF;
import static io.flotilla.raft.CoreFixture.persist;
import static io.flotilla.raft.CoreFixture.receive;
import static io.flotilla.raft.CoreFixture.step;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a leader sends a snapshot. Its log in memory begins after index 3, and the snapshot covers everything up to 4. */
class SnapshotTransferTest {
  private static final long THREE_ENTRIES = 3 * LogEntry.OVERHEAD_BYTES;

  @ParameterizedTest(name = "matchIndex {0}: the transfer ends {1}, the follower gets entries from {2}")
  @CsvSource({
      "0, false, 0",   // nothing is known to match
      "1, false, 0",   // entry 2 is no longer in the log
      "2, false, 0",
      "3, true, 4",    // it installed an older snapshot, and the log continues from there
      "4, true, 0"})   // it has installed this snapshot, and there are no later entries
  void theTransferEndsWhenTheLogReachesBackToTheFollower(long matchIndex, boolean ended, long firstSent) {
    Step step = receive(sendingASnapshotToN2(), new RaftMessage.AppendAccepted(2, N2, matchIndex, 0));
    Progress.Mode mode = ((Role.Leader) step.next().role()).followers().get(N2).mode();
    assertThat(mode instanceof Progress.Mode.Snapshotting).isEqualTo(!ended);
    assertThat(CoreFixture.sent(step).stream().map(RaftMessage.AppendEntries.class::cast)
        .filter(append -> !append.entries().isEmpty()).map(append -> append.prevLogIndex() + 1))
        .isEqualTo(firstSent == 0 ? List.of() : List.of(firstSent));
  }

  private static RaftState sendingASnapshotToN2() {
    RaftState state = RaftState.restored(SELF, CoreFixture.SETTINGS, 1, Optional.empty(), CoreFixture.log("1 1 1"));
    state = step(state, new Input.TimerFired(Timer.ELECTION)).next();
    state = persist(receive(state, new RaftMessage.PreVoteGranted(2, N2)).next());
    state = persist(receive(state, new RaftMessage.VoteGranted(2, N2)).next());
    state = receive(state, new RaftMessage.AppendAccepted(2, N3, 4, 0)).next();
    state = step(state, new Input.AppliedUpTo(4, THREE_ENTRIES, 0)).next();
    state = step(state, new Input.SnapshotSaved(4, 4)).next();
    assertThat(state.log().baseIndex()).isEqualTo(3);
    Step asked = receive(state, new RaftMessage.AppendRefused(2, N2, 3, 0, 1, 0));
    assertThat(asked.effects()).contains(new Effect.SendSnapshotChunk(N2, 2, 0, 4, 0, Pace.FIRST.chunkBytes(asked.next().settings())));
    return asked.next();
  }
}
