package io.flotilla.raft;

import static io.flotilla.raft.CoreFixture.N2;
import static io.flotilla.raft.CoreFixture.N3;
import static io.flotilla.raft.CoreFixture.NOW;
import static io.flotilla.raft.CoreFixture.leader;
import static io.flotilla.raft.CoreFixture.peers;
import static io.flotilla.raft.CoreFixture.persist;
import static io.flotilla.raft.CoreFixture.receive;
import static io.flotilla.raft.CoreFixture.step;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads that need no log entry (§8, thesis §6.4). */
class ReadRulesTest {
  private final RaftState ready = receive(leader(2, "1"), new RaftMessage.AppendAccepted(2, N2, 2, 0)).next();

  @Test
  void readsWaitUntilTheLeadersNoOpIsCommitted() {
    Step asked = step(leader(2, "1"), new Input.Read(7, Input.ReadMode.READ_INDEX));
    assertThat(asked.effects()).isEmpty();
    RaftState committed = receive(asked.next(), new RaftMessage.AppendAccepted(2, N2, 2, 0)).next();
    assertThat(receive(committed, new RaftMessage.AppendAccepted(2, N3, 0, 1)).effects())
        .contains(new Effect.ReadReady(List.of(7L), 2));
  }

  @ParameterizedTest(name = "an answer to round {0} confirms the read in round 1: {1}")
  @CsvSource({"0, false", "1, true", "2, true"})
  void onlyARoundThatBeganAfterTheReadConfirmsIt(long round, boolean confirmed) {
    RaftState asked = step(ready, new Input.Read(7, Input.ReadMode.READ_INDEX)).next();
    List<Effect> effects = receive(asked, new RaftMessage.AppendAccepted(2, N3, 0, round)).effects();
    assertThat(effects.contains(new Effect.ReadReady(List.of(7L), 2))).isEqualTo(confirmed);
  }

  @Test
  void aRefusedAppendAlsoConfirmsTheLeadership() {
    RaftState asked = step(ready, new Input.Read(7, Input.ReadMode.READ_INDEX)).next();
    assertThat(receive(asked, new RaftMessage.AppendRefused(2, N3, 1, 0, 1, 1)).effects())
        .contains(new Effect.ReadReady(List.of(7L), 2));
  }

  /**
   * When the refusal arrives, the leader of the earlier term may lead the current one, and may have started a round with the same number again.
   */
  @Test
  void aRefusalOfAnAppendFromAnEarlierTermConfirmsNoRound() {
    RaftMessage late = new RaftMessage.AppendEntries(2, N2, 1, 1, List.of(), 1, 9, 0);
    assertThat(CoreFixture.sent(receive(CoreFixture.follower(3, null, "1"), late)))
        .containsExactly(new RaftMessage.AppendRefused(3, CoreFixture.SELF, 1, 0, 1, RaftMessage.NO_ROUND));
  }

  @Test
  void readsThatArriveDuringARoundShareTheNextOne() {
    RaftState asked = step(ready, new Input.Read(7, Input.ReadMode.READ_INDEX)).next();
    asked = step(asked, new Input.Read(8, Input.ReadMode.READ_INDEX)).next();
    asked = step(asked, new Input.Read(9, Input.ReadMode.READ_INDEX)).next();
    Step first = receive(asked, new RaftMessage.AppendAccepted(2, N3, 0, 1));
    assertThat(first.effects()).contains(new Effect.ReadReady(List.of(7L), 2));
    assertThat(receive(first.next(), new RaftMessage.AppendAccepted(2, N3, 0, 2)).effects())
        .contains(new Effect.ReadReady(List.of(8L, 9L), 2));
  }

  @ParameterizedTest(name = "{0} ms after a round that {1} answered in this order, the next one goes to {2}")
  @CsvSource({"49, n3, n3", "49, n3 n2, n3", "49, n2 n3, n2", "50, n3 n2, n2 n3"})
  void aRoundThatCloselyFollowsAnotherGoesOnlyToTheQuickestQuorum(long millis, String answerers, String receivers) {
    RaftState state = step(ready, new Input.Read(7, Input.ReadMode.READ_INDEX)).next();
    long answerNanos = NOW;
    for (String answerer : answerers.split(" ", -1)) {
      state = RaftCore.step(state, new Input.Received(new RaftMessage.AppendAccepted(2, PeerId.of(answerer), 0, 1)), ++answerNanos).next();
    }

    Step next = RaftCore.step(state, new Input.Read(8, Input.ReadMode.READ_INDEX), NOW + millis * 1_000_000);

    assertThat(receiversOfRound(next, 2)).containsExactlyElementsOf(peers(receivers));
    assertThat(receiversOfRound(step(next.next(), new Input.TimerFired(Timer.HEARTBEAT)), 2)).as("if it is late").contains(N2, N3);
  }

  @ParameterizedTest(name = "with a round trip of {0} µs, reads that are {1} µs apart get {2} rounds")
  @CsvSource({"900, 0, 1", "900, 1000, 1", "2000, 0, 3", "2000, 100, 7", "2000, 1000, 32", "90000, 0, 32"})
  void aSlowNetworkAllowsSeveralRoundsAtATime(long roundTripMicros, long apartMicros, int rounds) {
    long nanos = NOW + roundTripMicros * 1000;
    RaftState state = RaftCore.step(step(ready, new Input.Read(0, Input.ReadMode.READ_INDEX)).next(),
        new Input.Received(new RaftMessage.AppendAccepted(2, N3, 0, 1)), nanos).next();
    for (int read = 1; read <= 50; read++) {
      state = RaftCore.step(state, new Input.Read(read, Input.ReadMode.READ_INDEX), nanos + read * apartMicros * 1000).next();
    }

    assertThat(Replication.leader(state).reads().open()).hasSize(rounds);
    assertThat(receive(state, new RaftMessage.AppendAccepted(2, N3, 0, 2)).effects()).filteredOn(Effect.ReadReady.class::isInstance)
        .containsExactly(new Effect.ReadReady(List.of(1L), 2));
    assertThat(receive(state, new RaftMessage.AppendAccepted(2, N3, 0, 1 + rounds)).effects())
        .filteredOn(Effect.ReadReady.class::isInstance).hasSize(rounds);
  }

  private static List<PeerId> receiversOfRound(Step step, long round) {
    return step.effects().stream().flatMap(effect ->
        effect instanceof Effect.Send(var to, RaftMessage.AppendEntries append) && append.round() == round ? Stream.of(to) : Stream.empty()).toList();
  }

  @ParameterizedTest(name = "{0} ms after the confirmed round began: answered at once {1}")
  @CsvSource({"0, true", "99, true", "100, false"})
  void aLeaseBeginsWithTheConfirmedRound(long millis, boolean atOnce) {
    RaftState asked = step(ready, new Input.Read(7, Input.ReadMode.READ_INDEX)).next();
    RaftState confirmed = RaftCore.step(asked, new Input.Received(new RaftMessage.AppendAccepted(2, N3, 0, 1)),
        NOW + 50_000_000).next();
    Step read = RaftCore.step(confirmed, new Input.Read(8, Input.ReadMode.LEASE), NOW + millis * 1_000_000);
    assertThat(read.effects().contains(new Effect.ReadReady(List.of(8L), 2))).isEqualTo(atOnce);
  }

  @Test
  void aFollowerRefusesReads() {
    assertThat(step(CoreFixture.follower(1, null, ""), new Input.Read(7, Input.ReadMode.LEASE)).effects())
        .hasOnlyElementsOfType(Effect.ReadRefused.class);
  }

  @Test
  void aRoundIsConfirmedIfTheLeaderIsTheOnlyVoterLeft() {
    RaftState joint = persist(step(ready, new Input.ChangeMembership(1, peers("n1"), new TreeSet<>())).next());
    RaftState asked = step(joint, new Input.Read(7, Input.ReadMode.READ_INDEX)).next();
    RaftState alone = persist(receive(asked, new RaftMessage.AppendAccepted(2, N2, 3, 0)).next());
    assertThat(alone.membership()).isEqualTo(Membership.ofVoters(peers("n1")));
    assertThat(step(alone, new Input.TimerFired(Timer.HEARTBEAT)).effects()).contains(new Effect.ReadReady(List.of(7L), 4));
  }
}
