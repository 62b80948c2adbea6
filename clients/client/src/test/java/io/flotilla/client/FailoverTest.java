package io.flotilla.client;

import static io.flotilla.client.FakeCluster.SHORT;
import static io.flotilla.client.FakeCluster.assertNotApplied;
import static io.flotilla.client.FakeCluster.await;
import static io.flotilla.client.FakeCluster.failureOf;
import static io.flotilla.client.FakeCluster.inTurn;
import static io.flotilla.client.FakeCluster.promptFailureOf;
import static io.flotilla.client.FakeCluster.resultOf;
import static io.flotilla.client.FakeNode.HANGS_UP;
import static io.flotilla.client.FakeNode.SILENT;
import static io.flotilla.client.FakeNode.SUCCEEDS;
import static io.flotilla.client.FakeNode.problem;
import static io.flotilla.client.FakeNode.refuses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.flotilla.client.FakeCluster.Way;
import io.flotilla.client.FakeNode.Received;
import io.flotilla.client.FakeNode.Script;
import io.flotilla.client.NotAppliedException.Reason;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Where a write is repeated, with which stamp, and what its failure says. */
class FailoverTest {
  private static final Script LACKS_ROUTE =
      request -> request.reply(404, "{" + problem("not-applied", "any words") + ",\"missing\":\"route\"}");

  @RegisterExtension
  final FakeCluster cluster = new FakeCluster();

  private CompletableFuture<Result> put(Way way, Script... answers) {
    return way.put(cluster.client(cluster.node(inTurn(answers)).url()));
  }

  @ParameterizedTest
  @EnumSource
  void theNextUrlGetsTheSameStamp(Way way) {
    Script script =
        inTurn(HANGS_UP, refuses(503), request -> request.replyToEach(504, problem("unknown", "")), SILENT, SUCCEEDS);
    List<FakeNode> nodes = Stream.generate(() -> cluster.node(script)).limit(5).toList();

    resultOf(way.put(cluster.client(nodes.stream().map(FakeNode::url).toArray(String[]::new))));

    assertThat(nodes).allSatisfy(node -> assertThat(node.requests).isNotEmpty());
    assertThat(nodes.stream().flatMap(node -> node.requests.stream()).map(Received::stamp).distinct()).hasSize(1);
  }

  @Test
  void aMissingRouteIsRecognisedByItsFieldWhateverTheText() {
    assertNotApplied(failureOf(cluster.client(cluster.node(LACKS_ROUTE).url()).async().get("k")), Reason.INVALID);
  }

  @Test
  void aSlowNodeCanStillAnswerAfterTheNextOneWasAsked() throws IOException {
    FakeNode node = cluster.node(SILENT);
    CompletableFuture<Result> write = Way.LINE.put(cluster.client(node.url()));
    await("a second copy", () -> node.requests.size() >= 2);
    SUCCEEDS.answer(node.requests.get(0));
    assertThat(resultOf(write).revision()).isEqualTo(7);
  }

  @ParameterizedTest
  @CsvSource({"400, INVALID", "401, UNAUTHORIZED", "403, FORBIDDEN", "404, LEASE_LOST", "409, CONFLICT",
      "412, CONDITION_FAILED", "429, UNAUTHORIZED"})
  void aRefusalIsNotRepeated(int status, Reason reason) {
    for (Way way : Way.values()) {
      assertNotApplied(promptFailureOf(() -> put(way, refuses(status), SUCCEEDS)), reason);
    }
  }

  @ParameterizedTest
  @CsvSource({"401", "403"})
  void aDenialOfAProxyIsNotRepeatedAndProvesNothing(int status) {
    assertThat(failureOf(put(Way.LINE, request -> request.reply(status, "<html>No</html>"), SILENT)))
        .isInstanceOf(OutcomeUnknownException.class).hasMessageContaining("status " + status);
  }

  @ParameterizedTest
  @CsvSource({"400", "401", "403", "409", "429"})
  void aRefusalAfterALostConnectionLeavesTheOutcomeUnknown(int status) {
    for (Way way : Way.values()) {
      assertThat(failureOf(put(way, HANGS_UP, refuses(503), refuses(status)))).isInstanceOf(OutcomeUnknownException.class);
    }
  }

  @Test
  void aRefusalBesideASilentCopyLeavesTheOutcomeUnknown() {
    assertThat(failureOf(put(Way.LINE, SILENT, refuses(403)))).isInstanceOf(OutcomeUnknownException.class);
  }

  @ParameterizedTest
  @CsvSource({"404, LEASE_LOST", "412, CONDITION_FAILED"})
  void aRefusalThatTheSessionKeepsAlsoCoversALostCopy(int status, Reason reason) {
    assertNotApplied(failureOf(put(Way.LINE, HANGS_UP, refuses(status))), reason);
  }

  @Test
  void aNodeWithoutTheRouteProvesNothingAboutALostCopy() {
    Flotilla client = cluster.client(cluster.node(inTurn(HANGS_UP, LACKS_ROUTE)).url());
    assertThat(failureOf(client.async().add("k", 1))).isInstanceOf(OutcomeUnknownException.class);
    assertNotApplied(promptFailureOf(() -> client.async().add("k", 1)), Reason.INVALID);
    assertNotApplied(failureOf(client.async().get("k")), Reason.INVALID);
  }

  @ParameterizedTest
  @EnumSource
  void refusedConnectionsAfterALostOneLeaveTheOutcomeUnknown(Way way) throws IOException {
    FakeNode node = cluster.node(HANGS_UP);
    Flotilla client = cluster.client(node.url(), cluster.refusingUrl());
    CompletableFuture<?> write = way.put(client);
    await("a round over both URLs", () -> node.requests.size() >= 2);
    client.close();
    assertThat(failureOf(write)).isInstanceOf(OutcomeUnknownException.class);
  }

  @ParameterizedTest
  @EnumSource
  void aWriteThatNeverLeftIsNotApplied(Way way) throws IOException {
    assertNotApplied(failureOf(way.put(cluster.client(SHORT, cluster.refusingUrl()))), Reason.UNAVAILABLE);
    assertNotApplied(failureOf(way.put(cluster.client(SHORT, cluster.stalledUrl()))), Reason.UNAVAILABLE);
  }

  @ParameterizedTest
  @EnumSource
  void aWriteWhoseCopiesWereAllRefusedIsNotApplied(Way way) {
    assertNotApplied(promptFailureOf(() -> put(way, refuses(503), refuses(408), refuses(403))), Reason.FORBIDDEN);
  }

  @Test
  void aLongKeyLeavesRoomForTheReason() {
    Flotilla client = cluster.client(cluster.node(refuses(403)).url());
    assertThat(failureOf(client.async().get("k".repeat(4096)))).hasMessageEndingWith("refused with 403");
  }

  @Test
  void onlyASessionWithAKnownOutcomeIsUsedAgain() {
    FakeNode node = cluster.node(request -> {
      if (request.body().contains("lost")) {
        request.replyToEach(409, problem("unknown", "superseded") + ",\"latestSequence\":9");
      } else {
        (request.body().contains("refused") ? refuses(412) : SUCCEEDS).answer(request);
      }
    });
    Flotilla client = cluster.client(node.url());
    Stream.of("first", "refused", "lost", "last").forEach(key -> failureOf(client.async().put(key, "")));

    List<String> stamps = node.requests.stream().map(Received::stamp).distinct().toList();
    String session = stamps.get(0).replace("/0", "");
    assertThat(stamps).hasSize(4).startsWith(session + "/0", session + "/1", session + "/2");
    assertThat(stamps.get(3)).endsWith("/0").doesNotContain(session);
  }

  @Test
  void theTokenFollowsNoRedirectAndNoProxyOfTheJvm() {
    FakeNode stranger = cluster.node(SUCCEEDS);
    FakeNode node = cluster.node(inTurn(request -> request.reply(307, "", "Location: " + stranger.url() + "/\r\n"), SUCCEEDS));
    ProxySelector before = ProxySelector.getDefault();
    ProxySelector.setDefault(ProxySelector.of(new InetSocketAddress(FakeNode.LOOPBACK, URI.create(stranger.url()).getPort())));
    try {
      resultOf(Way.LINE.put(cluster.client(node.url())));
    } finally {
      ProxySelector.setDefault(before);
    }
    assertThat(stranger.requests).isEmpty();
    assertThat(node.requests).extracting(request -> request.headers().get("Authorization")).containsOnly("Bearer secret");
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void withoutPipelinesTheSameStampGoesInASingleRequest(boolean isBehindProxy) {
    Script noPipeline = isBehindProxy ? request -> request.reply(404, "<html>Not Found</html>") : LACKS_ROUTE;
    FakeNode node = cluster.node(request -> (request.isPipeline() ? noPipeline : SUCCEEDS).answer(request));
    Flotilla client = cluster.client(node.url());
    client.put("a/b", "1");
    client.put("..", "2");

    assertThat(node.requests.stream().map(request -> request.target() + " " + request.stamp().split("/", 2)[1]).distinct())
        .containsExactly("/v1/pipeline 0", "/v1/kv/a%2Fb 0", "/v1/kv/%2E%2E 1");
  }

  @Test
  void connectNeedsOneNode() throws IOException {
    String wrong = cluster.node(request -> request.reply(200, "<html>Welcome</html>")).url();
    String right = cluster.node(request -> request.reply(200, "{\"name\":\"app\"}")).url();
    FlotillaBuilder hopeless = Flotilla.at(wrong, cluster.refusingUrl());

    Flotilla.at(wrong, cluster.refusingUrl(), right).connect().close();
    Throwable failure = catchThrowable(hopeless::connect);

    assertNotApplied(failure, Reason.UNAVAILABLE);
    assertThat(failure).hasMessageContaining("127.0.0.1").hasMessageNotContaining("no result within");
  }
}
