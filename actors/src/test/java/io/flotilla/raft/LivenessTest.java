package io.flotilla.raft;

import static io.flotilla.raft.CoreFixture.N2;
import static io.flotilla.raft.CoreFixture.N3;
import static io.flotilla.raft.CoreFixture.NOW;
import static io.flotilla.raft.CoreFixture.append;
import static io.flotilla.raft.CoreFixture.follower;
import static io.flotilla.raft.CoreFixture.leader;
import static io.flotilla.raft.CoreFixture.persist;
import static io.flotilla.raft.CoreFixture.receive;
import static io.flotilla.raft.CoreFixture.sent;
import static io.flotilla.raft.CoreFixture.step;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The replica has last heard from the others at {@code NOW}. The election timeout is 150 to 300 ms. */
class LivenessTest {
  private static final Input ELECTION_TIMEOUT = new Input.TimerFired(Timer.ELECTION);

  @ParameterizedTest
  @CsvSource({", 200, false", "0, 200, true", "0, 599, true", "0, 600, false", "-9799, 200, true", "-9800, 200, false"})
  void afterItsOwnPauseAFollowerWaitsLongerForItsLeader(Long pausedMillis, long silentMillis, boolean waits) {
    RaftState follower = observing(followerOfN2(), Health.PROMPT, pausedMillis, null);
    Input preVote = new Input.Received(new RaftMessage.PreVote(2, N3, 1, 1));

    assertThat(stepAt(silentMillis, follower, ELECTION_TIMEOUT).next().role() instanceof Role.Follower).isEqualTo(waits);
    assertThat(sent(stepAt(silentMillis, follower, preVote))).singleElement()
        .isInstanceOf(waits ? RaftMessage.PreVoteRefused.class : RaftMessage.PreVoteGranted.class);
  }

  @ParameterizedTest
  @CsvSource({", 400, follower", "0, 400, leader", "0, 601, follower"})
  void afterItsOwnPauseALeaderWaitsLongerForItsFollowers(Long pausedMillis, long silentMillis, String role) {
    RaftState leader = observing(leader(1, ""), Health.PROMPT, pausedMillis, null);

    assertThat(stepAt(silentMillis, leader, new Input.TimerFired(Timer.CHECK_QUORUM)).next().role().label()).isEqualTo(role);
  }

  @Test
  void aReplicaThatKnowsNoLeaderNeverWaitsLonger() {
    RaftState started = observing(step(follower(1, null, "1"), new Input.Started()).next(), Health.PROMPT, 0L, null);

    assertThat(reasonOf(stepAt(150, started, ELECTION_TIMEOUT))).isEqualTo(RoleReason.NO_LEADER);
  }

  /** Without the heartbeats, the group's time would stand still, and the alarm would never be due. */
  @ParameterizedTest
  @CsvSource({", 50 100 150", "60000, 50 100 150 650 1150 1650", "2000, 50 100 150 650 1150 1200 1250 1300 1350 1400 1450 1500 1550 1600 1650"})
  void aGroupWithAnAlarmRestsBetweenRareHeartbeatsUntilTheAlarmIsNear(Long alarmMillis, String expectedMillis) {
    RaftState committed = receive(leader(1, ""), new RaftMessage.AppendAccepted(1, N2, 1, 0)).next();
    RaftState state = observing(committed, Health.PROMPT, null, alarmMillis);
    List<String> heartbeats = new ArrayList<>();

    for (long nowMillis = 50; nowMillis < 1700;) {
      Step step = stepAt(nowMillis, state, new Input.TimerFired(Timer.HEARTBEAT));
      if (!sent(step).isEmpty()) {
        heartbeats.add(Long.toString(nowMillis));
      }
      state = step.next();
      nowMillis += step.effects().isEmpty() ? Integer.MAX_VALUE : ((Effect.SetTimer) step.effects().getLast()).min().toMillis();
    }

    assertThat(String.join(" ", heartbeats)).isEqualTo(expectedMillis);
  }

  @Test
  void anElectionKeepsItsReasonUntilItIsWon() {
    RaftState asking = stepAt(150, followerOfN2(), ELECTION_TIMEOUT).next();
    RaftState candidate = persist(receive(asking, new RaftMessage.PreVoteGranted(2, N3)).next());

    assertThat(reasonOf(receive(candidate, new RaftMessage.VoteGranted(2, N3)))).isEqualTo(RoleReason.LEADER_SILENT);
  }

  @Test
  void aLeaderSaysWhyItStepsDown() {
    RaftState leader = leader(1, "");
    RaftMessage successor = new RaftMessage.RequestVote(2, N2, 1, 1, true);

    assertThat(reasonOf(stepAt(400, leader, new Input.TimerFired(Timer.CHECK_QUORUM)))).isEqualTo(RoleReason.QUORUM_LOST);
    assertThat(reasonOf(receive(leader, successor))).isEqualTo(RoleReason.TRANSFER);
    assertThat(reasonOf(receive(observing(leader, Health.STALLED, null, null), successor))).isEqualTo(RoleReason.STALLED);
    assertThat(reasonOf(receive(leader, append(2, 0, 0, "", 0)))).isEqualTo(RoleReason.LEADER_FOUND);
    assertThat(reasonOf(receive(leader, new RaftMessage.VoteRefused(2, N2)))).isEqualTo(RoleReason.HIGHER_TERM);
  }

  private static RoleReason reasonOf(Step step) {
    return ((Effect.RoleChanged) step.effects().getLast()).reason();
  }

  private static RaftState followerOfN2() {
    return receive(follower(1, null, "1"), append(1, 1, 1, "", 0)).next();
  }

  private static RaftState observing(RaftState state, Health health, Long pausedMillis, Long alarmMillis) {
    OptionalLong paused = pausedMillis == null ? OptionalLong.empty() : OptionalLong.of(nanosAt(pausedMillis));
    OptionalLong alarm = alarmMillis == null ? OptionalLong.empty() : OptionalLong.of(alarmMillis);
    return step(state, new Input.Observed(new Observations(health, Set.of(), true, Map.of(), paused, alarm, 0))).next();
  }

  private static Step stepAt(long millis, RaftState state, Input input) {
    return RaftCore.step(state, input, nanosAt(millis));
  }

  private static long nanosAt(long millis) {
    return NOW + Duration.ofMillis(millis).toNanos();
  }
}
