package io.flotilla.raft;

import static io.flotilla.raft.CoreFixture.N2;
import static io.flotilla.raft.CoreFixture.N3;
import static io.flotilla.raft.CoreFixture.NOW;
import static io.flotilla.raft.CoreFixture.SELF;
import static io.flotilla.raft.CoreFixture.SETTINGS;
import static io.flotilla.raft.CoreFixture.THREE;
import static io.flotilla.raft.CoreFixture.append;
import static io.flotilla.raft.CoreFixture.leader;
import static io.flotilla.raft.CoreFixture.log;
import static io.flotilla.raft.CoreFixture.receive;
import static io.flotilla.raft.CoreFixture.sent;
import static io.flotilla.raft.CoreFixture.step;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the core does when a voter has forgotten entries that it had acknowledged. */
class LogAlarmsTest {
  /** Has committed up to index 5. Its log in memory begins after index 3. */
  private final RaftState committed =
      RaftState.restored(SELF, SETTINGS, 9, Optional.empty(), log("1 2 2 4 4 6").compactTo(3)).withCommitIndex(5);
  /** Both followers have acknowledged index 2. */
  private final RaftState leading = accept(accept(beat(leader(2, "1")), N2), N3);

  @ParameterizedTest
  @CsvSource({"0, 0, false", "2, 1, false", "2, 2, false", "2, 3, true", "3, 1, true", "3, 2, false", "3, 3, true",
      "5, 3, true", "5, 4, false", "5, 5, true", "6, 3, true", "6, 4, false", "6, 9, false", "50, 3, true", "50, 4, false"})
  void eachPositionOfTheLeaderMustFitWhatIsCommitted(long index, long term, boolean contradicts) {
    expectContradiction(append(9, index, term, "", 0), contradicts);
    expectContradiction(new RaftMessage.InstallSnapshot(9, N2, index, term, THREE, 0, new byte[1], true, 0), contradicts);
  }

  @ParameterizedTest
  @CsvSource({"1 2 2 4 4 9, false", "1 9, true", "1 2 2 4 9, true", "1 2 2 2, true"})
  void soMustEachEntry(String terms, boolean contradicts) {
    expectContradiction(append(9, 0, 0, terms, 0), contradicts);
  }

  @Test
  void aDeposedLeaderContradictsNothing() {
    expectContradiction(append(3, 3, 2, "3", 0), false);
  }

  private void expectContradiction(RaftMessage message, boolean contradicts) {
    Step step = receive(committed, message);
    if (contradicts) {
      assertThat(step.effects()).singleElement().isInstanceOf(Effect.LogContradicted.class);
      assertThat(step.next()).isEqualTo(committed);
    } else {
      assertThat(alarms(step)).isEmpty();
    }
  }

  @Test
  void aRefusalProvesNothingIfItMayBeLate() {
    for (long round : List.of(RaftMessage.NO_ROUND, roundOf(leading))) {
      assertThat(alarms(receive(beat(leading), new RaftMessage.AppendRefused(2, N2, 2, 0, 1, round)))).isEmpty();
    }
  }

  @Test
  void aLostLogIsQuarantinedOnceTheOthersHaveShownThatTheyAreAQuorum() {
    Step noticed = refuse(beat(leading), N2, NOW);
    assertThat(alarms(noticed)).containsExactly(new Effect.LogLost(N2, 2));
    RaftState later = beat(noticed.next());
    assertThat(alarms(refuse(later, N2, NOW))).as("n3 is silent").isEmpty();
    assertThat(alarms(refuse(refuse(later, N3, NOW).next(), N2, NOW))).as("n3 has lost its log too").isEmpty();
    RaftState slow = receive(later, new RaftMessage.AppendAccepted(2, N3, 0, roundOf(later))).next();
    assertThat(alarms(refuse(slow, N2, NOW))).as("the disk of n3 hangs").isEmpty();
    assertThat(alarms(refuse(accept(later, N3), N2, NOW))).containsExactly(new Effect.QuarantineFollower(N2, 2));
  }

  @Test
  void aLostEntryDoesNotCountForItsCommit() {
    RaftState proposed = step(leading, new Input.Propose(List.of(new Input.Proposal(1, new byte[1])))).next();
    RaftState onN2 = receive(proposed, new RaftMessage.AppendAccepted(2, N2, 3, roundOf(proposed))).next();
    RaftState lost = refuse(beat(onN2), N2, NOW).next();

    assertThat(receive(lost, new RaftMessage.AppendAccepted(2, N3, 3, roundOf(lost))).next().commitIndex()).isEqualTo(2);
  }

  @Test
  void aFollowerThatKeepsRunningGetsTheLogAgain() {
    RaftState noticed = beat(refuse(beat(leading), N2, NOW).next());
    Step resent = refuse(noticed, N2, NOW + Duration.ofMinutes(1).toNanos());
    assertThat(alarms(resent)).containsExactly(new Effect.LogResent(N2));
    assertThat(sent(refuse(beat(resent.next()), N2, NOW))).singleElement().extracting("prevLogIndex").isEqualTo(0L);
  }

  private static RaftState beat(RaftState state) {
    return step(state, new Input.TimerFired(Timer.HEARTBEAT)).next();
  }

  private static RaftState accept(RaftState state, PeerId follower) {
    return receive(state, new RaftMessage.AppendAccepted(2, follower, 2, roundOf(state))).next();
  }

  private static Step refuse(RaftState state, PeerId follower, long nowNanos) {
    return RaftCore.step(state, new Input.Received(new RaftMessage.AppendRefused(2, follower, 2, 0, 1, roundOf(state))), nowNanos);
  }

  private static long roundOf(RaftState state) {
    return Replication.leader(state).reads().round();
  }

  private static List<Effect> alarms(Step step) {
    return step.effects().stream().filter(Effect.LogAlarm.class::isInstance).toList();
  }
}
