package io.flotilla.raft.actor;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.flotilla.raft.Effect;
import io.flotilla.raft.EntryLog;
import io.flotilla.raft.Input;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftAlgorithm;
import io.flotilla.raft.RaftCore;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.Step;
import io.flotilla.raft.Timer;
import io.flotilla.raft.machine.StateMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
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
    assertThat(isHeldBack(leader(), new Input.TimerFired(Timer.CHECK_QUORUM), hasPaused, silentMillis)).isEqualTo(waits);
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void aReplicaThatKnowsNoLeaderNeverWaitsLonger(boolean hasPaused) {
    assertThat(isHeldBack(after(), new Input.TimerFired(Timer.ELECTION), hasPaused, 400)).isFalse();
  }

  /** Without the heartbeats, the group's time would stand still, and the alarm would never be due. */
  @ParameterizedTest
  @CsvSource({", 50 100 150", "60000, 50 100 150 650 1150 1650", "2000, 50 100 150 650 1150 1200 1250 1300 1350 1400 1450 1500 1550 1600 1650"})
  void aGroupWithAnAlarmRestsBetweenRareHeartbeatsUntilTheAlarmIsNear(Long alarmMillis, String expectedMillis) {
    Optional<StateMachine.Alarm> alarm = Optional.ofNullable(alarmMillis).map(millis -> new StateMachine.Alarm(millis, new byte[0]));
    RaftState state = leader(new Input.PersistedUpTo(2), new Input.Received(new RaftMessage.AppendAccepted(1, OTHER, 1, 0)));
    Quiescence quiescence = quiescence(new Clock(false, 0, 0));
    List<String> heartbeats = new ArrayList<>();

    for (long nowMillis = 50; nowMillis < 1700;) {
      Input timer = new Input.TimerFired(Timer.HEARTBEAT);
      long nowNanos = Duration.ofMillis(nowMillis).toNanos();
      quiescence.beforeHeartbeat(state, alarm);
      Optional<Step> rest = quiescence.maybeIntercept(state, timer, nowNanos);
      Step step = rest.orElse(RaftCore.step(state, timer, nowNanos));
      if (rest.isEmpty()) {
        heartbeats.add(Long.toString(nowMillis));
      }
      state = step.next();
      nowMillis += step.effects().isEmpty() ? Integer.MAX_VALUE : ((Effect.SetTimer) step.effects().getLast()).min().toMillis();
    }

    assertThat(String.join(" ", heartbeats)).isEqualTo(expectedMillis);
  }

  private static RaftState leader(Input... later) {
    Stream<Input> election = Stream.of(new Input.TimerFired(Timer.ELECTION), new Input.Received(new RaftMessage.PreVoteGranted(1, OTHER)),
        new Input.PersistedUpTo(1), new Input.Received(new RaftMessage.VoteGranted(1, OTHER)));
    RaftState leader = after(Stream.concat(election, Stream.of(later)).toArray(Input[]::new));
    assertThat(leader.role()).isInstanceOf(Role.Leader.class);
    return leader;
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
    return quiescence(clock).maybeIntercept(state, input, clock.nanos()).isPresent();
  }

  private static Quiescence quiescence(Clock clock) {
    ReplicaSpec replica = new ReplicaSpec("g1", SELF, VOTERS, SETTINGS, AppendMachine::new, false, _ -> { }, InMemoryJournal.archive(),
        InMemorySnapshotStore.archive(), TemporarySpool.create(), Optional.empty(), () -> true, new NodeBudget(SETTINGS),
        Optional.of(new Pulses("n1", (_, _) -> { })), clock, new SplittableRandom(1), RaftAlgorithm.CORE);
    return new Quiescence(replica, null, new Admission(replica, null));
  }
}
