package io.flotilla.cluster.client;

import static io.flotilla.cluster.client.RouterFixture.answer;
import static io.flotilla.cluster.client.RouterFixture.deny;
import static io.flotilla.cluster.client.RouterFixture.reply;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.client.GroupReply.Answered;
import io.flotilla.cluster.client.GroupReply.NotApplied;
import io.flotilla.cluster.client.GroupReply.OutcomeUnknown;
import io.flotilla.cluster.client.GroupReply.Reason;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.cluster.client.RouterFixture.Received;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftClientProtocol.Request.ReadMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class GroupRouterTest {
  private static final Duration SILENCE = Duration.ofMillis(325);
  private static final Duration ATTEMPT = Duration.ofMillis(1_025);
  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final Duration LIMIT = RouterFixture.LIMIT.plusMillis(100);

  private RouterFixture router = new RouterFixture(Optional.empty());

  @AfterEach
  void stop() {
    router.close();
  }

  @Test
  void requestsWaitInOrderUntilAReplicaClaimsToLead() {
    List<CompletableFuture<GroupReply>> replies = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      replies.add(router.command("c" + i));
    }
    router.leads("n2", 3);
    List<Received> sent = router.received("n2");
    assertThat(sent.stream().map(Received::text)).hasSize(50).startsWith("c0", "c1", "c2");
    sent.forEach(RouterFixture::answer);
    assertThat(replies).allSatisfy(reply -> assertThat(reply.join()).isInstanceOf(Answered.class));
    CompletableFuture<GroupReply> _ = router.command("next");
    assertThat(router.textsReceived("n2")).as("the leader is known").containsExactly("next");
  }

  @Test
  void aBackgroundQueryWaitsAtTheLeaderForASecond() {
    knowLeader("n1");
    CompletableFuture<GroupReply> _ = router.query(Kind.BACKGROUND_QUERY);
    Duration wait = Duration.ofSeconds(1);
    assertThat(((Request.Read) router.received("n1").getFirst().request()).waitMillis()).isEqualTo(wait.toMillis());

    router.pass(wait);
    router.nothingIsSent();

    router.pass(PAUSE.multipliedBy(3));
    assertThat(router.textsReceived("n2")).containsOnly("who leads?");
  }

  @Test
  void aRequestThatComesWhileTicksAreSkippedHasItsUsualTimeouts() {
    knowLeader("n1");
    CompletableFuture<GroupReply> _ = router.query(Kind.BACKGROUND_QUERY);
    router.pass(Duration.ofMillis(400));
    CompletableFuture<GroupReply> _ = router.command("a");
    assertThat(router.textsReceived("n1")).containsExactly("query", "a");

    router.pass(SILENCE.minus(PAUSE));
    router.nothingIsSent();

    router.pass(PAUSE);
    assertThat(router.textsReceived("n2")).containsOnly("who leads?");
  }

  @Test
  void aLimitHoldsAlthoughTicksAreSkippedAgainAndAgain() {
    knowLeader("n1");
    CompletableFuture<GroupReply> reply = router.query(Kind.LONG_QUERY);
    for (long passedMillis = 0; passedMillis < RouterFixture.LIMIT.toMillis(); passedMillis += 110) {
      assertThat(reply).isNotDone();
      router.received("n1").forEach(sent -> reply(sent, new Reply.NotYet(sent.request().requestId())));
      router.pass(Duration.ofMillis(110));
    }
    assertThat(reply).isDone();
  }

  @Test
  void ifNoReplicaLeadsAllAreAskedAgainAfterAPause() {
    CompletableFuture<GroupReply> _ = router.command("a");
    Stream.of("n1", "n2", "n3").forEach(node -> router.received(node).forEach(RouterFixture::deny));
    router.nothingIsSent();
    router.pass(PAUSE);
    router.leads("n1", 3);
    assertThat(router.textsReceived("n1")).containsExactly("a");
  }

  @Test
  void aNewLeaderGetsAllUnansweredRequests() {
    knowLeader("n1");
    CompletableFuture<GroupReply> _ = router.command("unanswered");
    router.received("n1");
    CompletableFuture<GroupReply> _ = router.command("denied");
    deny(router.received("n1").getFirst());
    router.pass(PAUSE);
    router.leads("n2", 4);
    assertThat(router.textsReceived("n2")).containsExactlyInAnyOrder("unanswered", "denied");
  }

  @Test
  void requestsMoveFromASilentLeaderToTheNextOne() {
    knowLeader("n1");
    CompletableFuture<GroupReply> first = router.command("a");
    router.received("n1");
    router.pass(SILENCE);
    CompletableFuture<GroupReply> _ = router.command("b");
    router.leads("n3", 4);
    List<Received> both = router.received("n3");
    assertThat(both.stream().map(Received::text)).containsExactlyInAnyOrder("a", "b");
    both.forEach(RouterFixture::answer);
    assertThat(first.join()).isInstanceOf(Answered.class);
  }

  @Test
  void noRequestIsLostWhenTheViewChanges() {
    knowLeader("n1");
    for (int i = 1; i <= 100; i++) {
      CompletableFuture<GroupReply> _ = router.command("c" + i);
      router.useView(1 + i, List.of("n1", "n2", "n3"));
    }
    assertThat(router.received("n1")).hasSize(100);
  }

  @Test
  void aSilentLeaderIsNoticedEvenIfAllRequestsHaveShortLimits() {
    knowLeader("n1");
    GroupRequest hasty = new GroupRequest("g1", Kind.QUERY, new byte[0], SILENCE.minusMillis(75), false);
    CompletableFuture<GroupReply> first = router.send(hasty);
    router.received("n1");
    router.pass(SILENCE);
    assertThat(first.join()).isInstanceOf(NotApplied.class);
    CompletableFuture<GroupReply> _ = router.send(hasty);
    router.leads("n2", 4);
    assertThat(router.received("n2")).hasSize(1);
  }

  @Test
  void aSilentLeaderThatRepliesAgainGetsWaitingRequestsAndLaterLostOnes() {
    knowLeader("n1");
    CompletableFuture<GroupReply> _ = router.command("lost");
    router.received("n1");
    router.pass(SILENCE);
    CompletableFuture<GroupReply> _ = router.command("waiting");
    router.leads("n1", 3);
    assertThat(router.textsReceived("n1")).containsExactly("waiting");
    router.pass(ATTEMPT.minus(SILENCE));
    router.leads("n1", 3);
    assertThat(router.textsReceived("n1")).contains("lost");
  }

  @Test
  void aLateReplyToAnEarlierAttemptCounts() {
    knowLeader("n1");
    CompletableFuture<GroupReply> reply = router.command("a");
    Received first = router.received("n1").getFirst();
    router.pass(ATTEMPT);
    answer(first);
    assertThat(reply.join()).isInstanceOf(Answered.class);
  }

  static Stream<Arguments> refusals() {
    return Stream.of(
        refusal("too much in progress", id -> new Reply.Overloaded(id, false), new NotApplied(Reason.OVERLOADED)),
        refusal("state machine full", id -> new Reply.Overloaded(id, true), new NotApplied(Reason.STATE_FULL)),
        refusal("disks full", Reply.DisksFull::new, new NotApplied(Reason.DISKS_FULL)),
        refusal("too large", id -> new Reply.TooLarge(id, 7), new GroupReply.TooLarge(7)),
        refusal("exception", Reply.Failed::new, new GroupReply.Failed()));
  }

  private static Arguments refusal(String name, LongFunction<Reply> reply, GroupReply expected) {
    return Arguments.of(name, reply, expected);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("refusals")
  void aRefusalIsReportedAtOnce(String name, LongFunction<Reply> refusal, GroupReply expected) {
    knowLeader("n1");
    CompletableFuture<GroupReply> reply = router.command("a");
    Received sent = router.received("n1").getFirst();
    reply(sent, refusal.apply(sent.request().requestId()));
    assertThat(reply.join()).isEqualTo(expected);
    router.nothingIsSent();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("refusals")
  void aRefusalAfterAnUnknownAttemptDoesNotMeanNotApplied(String name, LongFunction<Reply> refusal, GroupReply whenAlone) {
    knowLeader("n1");
    CompletableFuture<GroupReply> reply = router.command("a");
    Received first = router.received("n1").getFirst();
    reply(first, new Reply.OutcomeUnknown(first.request().requestId()));
    router.pass(PAUSE);
    router.leads("n2", 4);
    Received second = router.received("n2").getFirst();
    reply(second, refusal.apply(second.request().requestId()));
    router.pass(LIMIT);
    assertThat(reply.join()).isEqualTo(new OutcomeUnknown());
  }

  @Test
  void aRequestThatWaitsForRoomIsRetriedAfterAnOverload() {
    knowLeader("n1");
    CompletableFuture<GroupReply> reply = router.send(Kind.COMMAND, RouterFixture.RESULT, true);
    Received sent = router.received("n1").getFirst();
    reply(sent, new Reply.Overloaded(sent.request().requestId(), false));
    router.nothingIsSent();
    router.pass(PAUSE);
    answer(router.received("n1").getFirst());
    assertThat(reply.join()).isInstanceOf(Answered.class);
  }

  @Test
  void atTheTimeLimitOnlyTheOutcomeOfASentCommandIsUnknown() {
    knowLeader("n1");
    CompletableFuture<GroupReply> command = router.command("a");
    CompletableFuture<GroupReply> query = router.query(Kind.QUERY);
    router.pass(LIMIT);
    assertThat(command.join()).isEqualTo(new OutcomeUnknown());
    assertThat(query.join()).isInstanceOf(NotApplied.class);
  }

  @Test
  void aCommandThatWasNeverSentIsNotApplied() {
    CompletableFuture<GroupReply> reply = router.command("a");
    router.pass(LIMIT);
    assertThat(reply.join()).isEqualTo(new NotApplied(Reason.NO_LEADER));
  }

  @Test
  void theRouterFollowsMovedReplicasAndIgnoresOldViews() {
    knowLeader("n1");
    CompletableFuture<GroupReply> _ = router.command("a");
    router.received("n1");
    router.useView(3, List.of("n2"));
    Received question = router.received("n2").getFirst();
    reply(question, new Reply.Leads(question.request().requestId(), 4));
    assertThat(router.textsReceived("n2")).containsExactly("a");
    router.useView(2, List.of("n3"));
    CompletableFuture<GroupReply> _ = router.command("b");
    assertThat(router.textsReceived("n2")).containsExactly("b");
  }

  @Test
  void staleQueriesGoFirstToThisNodesReplicaAndThenToTheOthers() {
    router.close();
    router = new RouterFixture(Optional.of("n2"));
    CompletableFuture<GroupReply> reply = router.query(Kind.STALE_QUERY);
    Received first = router.received("n2").getFirst();
    assertThat(first.request()).isInstanceOfSatisfying(Request.Read.class, read -> assertThat(read.mode()).isEqualTo(ReadMode.STALE));
    deny(first);
    router.nothingIsSent();
    router.pass(PAUSE);
    answer(router.received("n1").getFirst());
    assertThat(reply.join()).isInstanceOf(Answered.class);
  }

  @Test
  void theExpectedSizeOfAnswersLimitsConcurrentQueries() {
    knowLeader("n1");
    List<CompletableFuture<GroupReply>> replies = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      replies.add(router.query(Kind.QUERY));
    }
    assertThat(router.received("n1")).as("8 MiB of the largest answers").hasSize(8);
    router.pass(LIMIT);
    assertThat(replies).allSatisfy(reply -> assertThat(reply.join()).isInstanceOf(NotApplied.class));
  }

  @Test
  void eachKindOfRequestIsSentAsItsOwnMessage() {
    knowLeader("n1");
    CompletableFuture<GroupReply> _ = router.query(Kind.QUERY);
    CompletableFuture<GroupReply> _ = router.query(Kind.LEASE_QUERY);
    CompletableFuture<GroupReply> _ = router.send(Kind.RECLAIMING_COMMAND, RouterFixture.RESULT, false);
    assertThat(router.received("n1").stream().map(Received::request)).satisfiesExactly(
        request -> assertThat(request).isInstanceOfSatisfying(Request.Read.class, read -> assertThat(read.mode()).isEqualTo(ReadMode.LINEARIZABLE)),
        request -> assertThat(request).isInstanceOfSatisfying(Request.Read.class, read -> assertThat(read.mode()).isEqualTo(ReadMode.LEASE)),
        request -> assertThat(request).isInstanceOfSatisfying(Request.Propose.class, propose -> assertThat(propose.reclaims()).isTrue()));
  }

  @Test
  void aLargeCommandUsesTheLargeMessageLane() {
    knowLeader("n1");
    CompletableFuture<GroupReply> _ = router.send(Kind.COMMAND, new byte[600 * 1024], false);
    assertThat(router.receivedByBulk("n1")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"256, 5", "2000, 2", "100000, 2"})
  void aSlowLeaderGetsFewCopiesOfABulkyCommand(int bytes, int expectedCopies) {
    knowLeader("n1");
    CompletableFuture<GroupReply> _ = router.send(Kind.COMMAND, new byte[bytes], false);
    int copies = 0;
    for (int step = 0; step < 24; step++) {
      copies += router.received("n1").size();
      CompletableFuture<GroupReply> _ = router.command("sign of life");
      answer(router.received("n1").getFirst());
      router.pass(Duration.ofMillis(200));
    }
    assertThat(copies).isEqualTo(expectedCopies);
  }

  @Test
  void aRefusedAttemptDoesNotDelayTheRetryOfALostOne() {
    knowLeader("n1");
    CompletableFuture<GroupReply> reply = router.send(Kind.COMMAND, new byte[2000], true);
    for (int refusals = 0; refusals < 2; refusals++) {
      Received sent = router.received("n1").getFirst();
      reply(sent, new Reply.Overloaded(sent.request().requestId(), false));
      router.pass(PAUSE);
    }
    assertThat(router.received("n1")).as("the attempt that is lost").hasSize(1);

    for (int step = 0; step < 11; step++) {
      CompletableFuture<GroupReply> _ = router.command("sign of life");
      router.received("n1").forEach(RouterFixture::answer);
      router.pass(Duration.ofMillis(200));
    }
    router.received("n1").forEach(RouterFixture::answer);
    router.pass(LIMIT);
    assertThat(reply.join()).isInstanceOf(Answered.class);
  }

  @Test
  void closingReportsTheOutcomeOfEachRequest() {
    knowLeader("n1");
    CompletableFuture<GroupReply> sent = router.command("a");
    router.received("n1");
    router.close(sent);
    assertThat(sent.join()).isEqualTo(new OutcomeUnknown());
    assertThat(router.command("b").join()).isEqualTo(new NotApplied(Reason.NO_LEADER));
  }

  private void knowLeader(String node) {
    CompletableFuture<GroupReply> first = router.command("first");
    router.leads(node, 3);
    answer(router.received(node).getFirst());
    first.join();
  }
}
