package io.flotilla.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.client.RouterFixture.Received;
import io.flotilla.codec.Level;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftClientProtocol.Request.AnswerEarly;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The router of n2, whose follower may answer a command before the leader n1. */
class EarlyRepliesTest {
  private static final byte[] EARLY_RESULT = {2};

  private final RouterFixture router = new RouterFixture(Optional.of("n2"));

  @BeforeEach
  void useLevel() {
    router.level.set(Level.FLOOR);
  }

  @AfterEach
  void stop() {
    router.close();
  }

  @Test
  void aCommandNamesItsOriginAndTheFollowerIsAskedOnceInEachTick() {
    var _ = write("n1");
    assertThat(router.only("n1").request()).isInstanceOfSatisfying(Request.ProposeFrom.class, from -> {
      assertThat(from.node()).isEqualTo("n2");
      assertThat(from.runId()).isEqualTo(router.run.id());
    });
    Received ask = router.only("n2");
    assertThat(((AnswerEarly) ask.request()).runId()).isEqualTo(router.run.id());
    RouterFixture.deny(ask);
    var _ = router.command("b");
    assertThat(router.textsReceived("n1")).containsExactly("b");
    router.nothingIsSent();

    router.pass(Duration.ofMillis(25));
    var _ = router.command("c");
    assertThat(router.textsReceived("n2")).containsExactly("answer early");
  }

  @Test
  void anEarlyReplyCountsIfItIsFirstAndRaisesTheFloor() {
    CompletableFuture<GroupReply> written = write("n1");
    Received sent = router.only("n1");
    answerEarly(sent, sent.request().requestId());
    RouterFixture.answer(sent);
    expectAnswer(written, EARLY_RESULT, 0, 1);

    var _ = router.query(GroupRequest.Kind.UNCONFIRMED_QUERY);
    assertThat(((Request.IndexedRead) router.only("n2").request()).floor()).isEqualTo(9);
  }

  @Test
  void anEarlyReplyAfterTheLeadersIsIgnored() {
    CompletableFuture<GroupReply> written = write("n1");
    Received sent = router.only("n1");
    RouterFixture.answer(sent);
    answerEarly(sent, sent.request().requestId());
    expectAnswer(written, RouterFixture.RESULT, 1, 0);
  }

  @Test
  void anEarlyReplyToAnUnknownRequestIsIgnored() {
    CompletableFuture<GroupReply> written = write("n1");
    Received sent = router.only("n1");
    answerEarly(sent, sent.request().requestId() + 100);
    RouterFixture.answer(sent);
    expectAnswer(written, RouterFixture.RESULT, 1, 0);
  }

  @Test
  void aFailureOnTheFollowerLeavesTheAnswerToTheLeader() {
    CompletableFuture<GroupReply> written = write("n1");
    Received sent = router.only("n1");
    RouterFixture.reply(sent, new Reply.Failed(AnswerEarly.flip(sent.request().requestId())));
    RouterFixture.answer(sent);
    expectAnswer(written, RouterFixture.RESULT, 1, 0);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, Long.MAX_VALUE})
  void onlyTheIdsOfEarlyRepliesAreNegative(long id) {
    assertThat(AnswerEarly.isEarly(new Reply.Failed(id))).isFalse();
    assertThat(AnswerEarly.isEarly(new Reply.Failed(AnswerEarly.flip(id)))).isTrue();
    assertThat(AnswerEarly.flip(AnswerEarly.flip(id))).isEqualTo(id);
  }

  @Test
  void belowLevelFiveACommandIsPlain() {
    router.level.set(Level.FLOOR - 1);
    var _ = write("n1");
    expectOnlyPlainCommand("n1");
  }

  @Test
  void atTheLeadersNodeACommandIsPlain() {
    var _ = write("n2");
    expectOnlyPlainCommand("n2");
  }

  @Test
  void withoutALocalReplicaACommandIsPlain() {
    var _ = write("n1");
    RouterFixture.answer(router.only("n1"));
    RouterFixture.deny(router.only("n2"));
    router.useView(2, List.of("n1", "n3"));
    var _ = router.command("b");
    expectOnlyPlainCommand("n1");
  }

  private CompletableFuture<GroupReply> write(String leader) {
    CompletableFuture<GroupReply> written = router.command("a");
    router.leads(leader, 1);
    return written;
  }

  private static void answerEarly(Received sent, long requestId) {
    RouterFixture.reply(sent, new Reply.Applied(AnswerEarly.flip(requestId), 9, EARLY_RESULT));
  }

  private void expectAnswer(CompletableFuture<GroupReply> written, byte[] result, long ofLeaders, long ofFollowers) {
    assertThat(router.textsReceived("n2")).containsExactly("answer early");
    assertThat(written.getNow(null)).isInstanceOfSatisfying(GroupReply.Answered.class,
        answered -> assertThat(answered.result()).isEqualTo(result));
    assertThat(router.run.answersOfLeaders()).isEqualTo(ofLeaders);
    assertThat(router.run.answersOfFollowers()).isEqualTo(ofFollowers);
  }

  private void expectOnlyPlainCommand(String leader) {
    assertThat(router.only(leader).request()).isInstanceOf(Request.Propose.class);
    router.nothingIsSent();
  }
}
