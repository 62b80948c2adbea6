package io.flotilla.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.cluster.client.RouterFixture.Received;
import io.flotilla.codec.Level;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftClientProtocol.Request.IndexedRead;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The router of n2 at level 5. n1 leads, and has applied the node's write at index 7. */
class LocalQueriesTest {
  private final RouterFixture router = new RouterFixture(Optional.of("n2"));

  @BeforeEach
  void write() {
    router.level.set(Level.FLOOR);
    CompletableFuture<GroupReply> written = router.command("a");
    router.leads("n1", 1);
    answerAt(7, router.only("n1"));
    RouterFixture.deny(router.only("n2"));
    written.join();
  }

  @AfterEach
  void stop() {
    router.close();
  }

  @ParameterizedTest
  @CsvSource({"QUERY, n2, LINEARIZABLE, 7, true", "LONG_QUERY, n2, LINEARIZABLE, 7, true", "UNCONFIRMED_QUERY, n2, STALE, 7, true",
      "LONG_UNCONFIRMED_QUERY, n2, STALE, 7, true", "STALE_QUERY, n2, STALE, 0, false", "LEASE_QUERY, n1, LEASE, 7, false",
      "LEADER_QUERY, n1, LINEARIZABLE, 7, false"})
  void eachKindHasItsReplicaAndFloor(Kind kind, String node, Request.ReadMode mode, long floor, boolean isLocal) {
    IndexedRead sent = (IndexedRead) ask(kind, node).request();

    assertThat(sent.read().mode()).isEqualTo(mode);
    assertThat(sent.floor()).isEqualTo(floor);
    assertThat(sent.isLocal()).isEqualTo(isLocal);
  }

  @Test
  void afterARefusalTheLeaderIsAskedUntilAProbeSucceeds() {
    RouterFixture.deny(ask(Kind.QUERY, "n2"));
    answerAt(8, router.only("n1"));
    answerAt(8, ask(Kind.QUERY, "n1"));
    router.nothingIsSent();

    router.pass(Duration.ofSeconds(1));
    answerAt(8, ask(Kind.QUERY, "n1"));
    RouterFixture.deny(router.only("n2"));
    router.pass(Duration.ofSeconds(1));
    answerAt(8, ask(Kind.QUERY, "n1"));
    answerAt(8, router.only("n2"));
    assertThat(nextFloor()).isEqualTo(8);
  }

  @Test
  void aSilentFollowerIsNoticedAfterItsRequestHasEnded() {
    var _ = router.send(new GroupRequest("g1", Kind.LONG_QUERY, new byte[0], Duration.ofMillis(100), true));
    router.only("n2");
    router.pass(Duration.ofMillis(300));

    assertThat(ask(Kind.LONG_QUERY, "n1").text()).isEqualTo("query");
  }

  @Test
  void theWaitForASilentFollowerCountsAsTheLeadersSilence() {
    ask(Kind.QUERY, "n2");
    router.pass(Duration.ofMillis(300));
    assertThat(router.textsReceived("n1")).containsExactly("query");

    router.pass(Duration.ofMillis(50));
    assertThat(router.textsReceived("n3")).contains("who leads?");
  }

  @Test
  void aLongQueryStaysLocalAndBecomesLinearizable() {
    Received first = ask(Kind.LONG_UNCONFIRMED_QUERY, "n2");
    RouterFixture.reply(first, new Reply.NotYet(first.request().requestId()));

    assertThat(((IndexedRead) router.only("n2").request()).read().mode()).isEqualTo(Request.ReadMode.LINEARIZABLE);
  }

  @Test
  void afterAnAnswerWithoutAnIndexOnlyALaterQueryGivesTheFloor() {
    router.level.set(Level.FLOOR - 1);
    RouterFixture.answer(ask(Kind.QUERY, "n1"));
    Received old = ask(Kind.QUERY, "n1");
    router.level.set(Level.FLOOR);
    Received overtaken = ask(Kind.QUERY, "n2");
    RouterFixture.answer(old);
    answerAt(8, overtaken);
    assertThat(nextFloor()).isEqualTo(Floor.UNKNOWN);

    answerAt(9, ask(Kind.QUERY, "n2"));
    assertThat(nextFloor()).isEqualTo(9);
  }

  @Test
  void aGroupThatWasCreatedAgainGetsANewFloor() {
    answerAt(2, ask(Kind.UNCONFIRMED_QUERY, "n2"));
    answerAt(3, ask(Kind.UNCONFIRMED_QUERY, "n2"));

    assertThat(nextFloor()).isEqualTo(3);
  }

  private long nextFloor() {
    return ((IndexedRead) ask(Kind.UNCONFIRMED_QUERY, "n2").request()).floor();
  }

  private Received ask(Kind kind, String node) {
    var _ = router.query(kind);
    return router.only(node);
  }

  private static void answerAt(long index, Received received) {
    RouterFixture.reply(received, new Reply.Applied(received.request().requestId(), index, RouterFixture.RESULT));
  }
}
