package io.flotilla.raft.actor;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.flotilla.raft.EntryLog;
import io.flotilla.raft.Input;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftAlgorithm;
import io.flotilla.raft.RaftCore;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.Timer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The replica has last heard from the others at time 0. The election timeout is 350 to 700 ms. */
class QuiescenceTest {
  private static final PeerId SELF = PeerId.of("n1");
  private static final PeerId OTHER = PeerId.of("n2");
  private static final Membership VOTERS = Membership.ofVoters(List.of(SELF, OTHER, PeerId.of("n3")));
  private static final RaftGroupSettings SETTINGS = RaftGroupSettings.from(ConfigFactory.defaultReference());

  private record Clock(boolean hasPausedRecently, long nanos, long millis) implements RaftClock {}

  @ParameterizedTest
  @CsvSource({"false, 400, false", "true, 400, true", "true, 1399, true", "true, 1400, false"})
  void afterItsOwnPauseAFollowerWaitsLongerForItsLeader(boolean hasPaused, long silentMillis, boolean waits) {
    RaftState follower = after(new Input.Received(new RaftMessage.AppendEntries(1, OTHER, 0, 0, List.of(), 0, 1, 0)));
    Input preVote = new Input.Received(new RaftMessage.PreVote(2, PeerId.of("n3"), 0, 0));

    assertThat(isHeldBack(follower, new Input.TimerFired(Timer.ELECTION), hasPaused, silentMillis)).isEqualTo(waits);
    assertThat(isHeldBack(follower, preVote, hasPaused, silentMillis)).isEqualTo(waits);
  }

  @ParameterizedTest
  @CsvSource({"false, 800, false", "true, 800, true", "true, 1401, false"})
  void afterItsOwnPauseALeaderWaitsLongerForItsFollowers(boolean hasPaused, long silentMillis, boolean waits) {
    RaftState leader = after(new Input.TimerFired(Timer.ELECTION), new Input.Received(new RaftMessage.PreVoteGranted(1, OTHER)),
        new Input.PersistedUpTo(1), new Input.Received(new RaftMessage.VoteGranted(1, OTHER)));
    assertThat(leader.role()).isInstanceOf(Role.Leader.class);

    assertThat(isHeldBack(leader, new Input.TimerFired(Timer.CHECK_QUORUM), hasPaused, silentMillis)).isEqualTo(waits);
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void aReplicaThatKnowsNoLeaderNeverWaitsLonger(boolean hasPaused) {
    assertThat(isHeldBack(after(), new Input.TimerFired(Timer.ELECTION), hasPaused, 400)).isFalse();
  }

  private static RaftState after(Input... inputs) {
    RaftState restored = RaftState.restored(SELF, SETTINGS.raft(), 0, Optional.empty(), EntryLog.empty(VOTERS));
    RaftState state = RaftCore.step(restored, new Input.Started(), -Duration.ofSeconds(1).toNanos()).next();
    for (Input input : inputs) {
      state = RaftCore.step(state, input, 0).next();
    }
    return state;
  }

  private static boolean isHeldBack(RaftState state, Input input, boolean hasPaused, long nowMillis) {
    Clock clock = new Clock(hasPaused, Duration.ofMillis(nowMillis).toNanos(), nowMillis);
    ReplicaSpec replica = new ReplicaSpec("g1", SELF, VOTERS, SETTINGS, AppendMachine::new, false, _ -> { }, InMemoryJournal.archive(),
        InMemorySnapshotStore.archive(), TemporarySpool.create(), Optional.empty(), () -> true, new NodeBudget(SETTINGS),
        Optional.of(new Pulses("n1", (_, _) -> { })), clock, new SplittableRandom(1), RaftAlgorithm.CORE);
    return new Quiescence(replica, null).maybeIntercept(state, input, clock.nanos()).isPresent();
  }
}
