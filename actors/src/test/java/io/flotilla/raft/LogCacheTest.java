package io.flotilla.raft;

import static io.flotilla.raft.CoreFixture.N2;
import static io.flotilla.raft.CoreFixture.N3;
import static io.flotilla.raft.CoreFixture.SELF;
import static io.flotilla.raft.CoreFixture.persist;
import static io.flotilla.raft.CoreFixture.receive;
import static io.flotilla.raft.CoreFixture.step;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader has applied ten entries, and has no cache. One follower has all of them, and the other has six. */
class LogCacheTest {
  @ParameterizedTest(name = "an allowance of {0} entries, {1} s after the answer: the log begins after {2}")
  @CsvSource({"20, 0, 6",
      "5, 0, 10",     // the log is larger than the allowance
      "20, 60, 10"})  // the follower is silent
  void aLeaderKeepsWhatAnAnsweringFollowerLacks(long allowedEntries, long silentSeconds, long baseIndex) {
    RaftState state = RaftState.restored(SELF, CoreFixture.SETTINGS, 1, Optional.empty(), CoreFixture.log("1 1 1 1 1 1 1 1 1"));
    state = step(state, new Input.TimerFired(Timer.ELECTION)).next();
    state = persist(receive(state, new RaftMessage.PreVoteGranted(2, N2)).next());
    state = persist(receive(state, new RaftMessage.VoteGranted(2, N2)).next());
    state = receive(state, new RaftMessage.AppendAccepted(2, N3, 10, 0)).next();
    state = receive(state, new RaftMessage.AppendAccepted(2, N2, 6, 0)).next();
    long nowNanos = Replication.leader(state).followers().get(N2).lastHeardNanos() + Duration.ofSeconds(silentSeconds).toNanos();

    Step step = RaftCore.step(state, new Input.AppliedUpTo(10, 0, allowedEntries * LogEntry.OVERHEAD_BYTES), nowNanos);

    assertThat(step.next().log().baseIndex()).isEqualTo(baseIndex);
  }
}
