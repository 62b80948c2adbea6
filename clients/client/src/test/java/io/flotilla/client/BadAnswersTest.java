package io.flotilla.client;

import static io.flotilla.client.FakeCluster.SHORT;
import static io.flotilla.client.FakeCluster.assertNotApplied;
import static io.flotilla.client.FakeCluster.await;
import static io.flotilla.client.FakeCluster.failureOf;
import static io.flotilla.client.FakeCluster.inTurn;
import static io.flotilla.client.FakeCluster.resultOf;
import static io.flotilla.client.FakeNode.WRITTEN;
import static io.flotilla.client.FakeNode.line;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.FakeCluster.Way;
import io.flotilla.client.FakeNode.Script;
import io.flotilla.client.NotAppliedException.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that answers slowly, wrongly or not at all. */
class BadAnswersTest {
  @RegisterExtension
  final FakeCluster cluster = new FakeCluster();

  private static Script sendsAndHangsUp(String bytes) {
    return request -> {
      request.write(bytes);
      request.socket().close();
    };
  }

  private static Stream<Named<Script>> named(Map<String, Script> scripts) {
    return new TreeMap<>(scripts).entrySet().stream().map(script -> Named.of(script.getKey(), script.getValue()));
  }

  /** The client can tell at once that these are wrong. */
  static Stream<Named<Script>> wrong() {
    return Stream.of(named(Map.of(
        "HTML with 200", request -> request.reply(200, "<html>\nPlease sign in\n</html>\n"),
        "an empty 200", request -> request.reply(200, ""),
        "204", request -> request.write("HTTP/1.1 204 No Content\r\n\r\n"),
        "502 of a proxy", request -> request.reply(502, "<html>Bad Gateway</html>"),
        "503 of a proxy", request -> request.reply(503, "{\"message\":\"no healthy upstream\"}"),
        "404 of a proxy", request -> request.reply(404, "<html>Not Found</html>"),
        "412 of a proxy", request -> request.reply(412, ""),
        "a missing field", request -> request.replyToEach(200, "\"revision\":7"),
        "a field of another type", request -> request.replyToEach(200, "\"version\":\"1\""),
        "deep JSON", request -> request.reply(200, "{\"a\":" + "[".repeat(100_000) + "\n"))),
        named(Map.of(
        "no answer", FakeNode.HANGS_UP,
        "not HTTP", sendsAndHangsUp("SSH-2.0-OpenSSH_9.2\r\n"),
        "half a head", sendsAndHangsUp("HTTP/1.1 200 OK\r\nContent-"),
        "a bad length", sendsAndHangsUp("HTTP/1.1 200 OK\r\nContent-Length: many\r\n\r\n"),
        "a truncated body", sendsAndHangsUp("HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\n{" + WRITTEN + "}"),
        "a truncated refusal", sendsAndHangsUp("HTTP/1.1 403 No\r\nContent-Length: 99\r\n\r\n{\"outcome\":\"not-app"),
        "a bad chunk", request -> request.write("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nxyz\r\n{}\r\n"),
        "a redirect", request -> request.reply(307, "", "Location: /elsewhere\r\n"),
        "504", request -> request.replyToEach(504, FakeNode.problem("unknown", "no answer from the leader")),
        "500", request -> request.replyToEach(500, FakeNode.problem("unknown", "internal error")))))
        .flatMap(scripts -> scripts);
  }

  static Stream<Named<Script>> slow() {
    return named(Map.of(
        "silence", FakeNode.SILENT,
        "only a head", FakeNode.Received::beginChunks,
        "half a head", request -> request.write("HTTP/1.1 200 OK\r\nContent-"),
        "a body that trickles", request -> request.repeatChunk(" ", Duration.ofMillis(10))));
  }

  static Stream<Named<Script>> wrongLines() {
    return named(Map.of(
        "an index too high", request -> request.reply(200, line(1, 200, WRITTEN)),
        "a negative index", request -> request.reply(200, line(-1, 200, WRITTEN)),
        "an index that is 0 as an int", request -> request.reply(200, line(0, 200, WRITTEN).replace(":0", ":4294967296")),
        "no index", request -> request.reply(200, "{\"status\":200," + WRITTEN + "}\n"),
        "no status", request -> request.reply(200, "{\"index\":0," + WRITTEN + "}\n"),
        "an impossible status", request -> request.reply(200, line(0, 1000, FakeNode.problem("not-applied", "")))));
  }

  @ParameterizedTest
  @MethodSource({"wrong", "slow"})
  void theTimeLimitGivesATypedFailure(Script script) {
    FakeNode forLine = cluster.node(script);
    FakeNode forSingle = cluster.node(script);
    Flotilla reader = cluster.client(SHORT, cluster.node(script).url());
    CompletableFuture<?> line = Way.LINE.put(cluster.client(SHORT, forLine.url()));
    CompletableFuture<?> single = Way.SINGLE.put(cluster.client(SHORT, forSingle.url()));
    List<CompletableFuture<?>> reads = List.of(reader.async().get("k"), reader.async().scan(Scan.prefix("k")));

    assertUnknownIfSent(failureOf(line), forLine);
    assertUnknownIfSent(failureOf(single), forSingle);
    reads.forEach(read -> assertNotApplied(failureOf(read), Reason.UNAVAILABLE));
  }

  /** On a loaded machine, the time limit may pass before the write has left. */
  private static void assertUnknownIfSent(Throwable failure, FakeNode node) {
    if (!(failure instanceof OutcomeUnknownException)) {
      assertNotApplied(failure, Reason.UNAVAILABLE);
      assertThat(node.requests).isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("wrong")
  void aRefusalAfterAWrongAnswerLeavesTheOutcomeUnknown(Script script) {
    for (Way way : Way.values()) {
      FakeNode node = cluster.node(inTurn(script, FakeNode.refuses(403)));
      assertThat(failureOf(way.put(cluster.client(node.url())))).isInstanceOf(OutcomeUnknownException.class);
    }
  }

  @ParameterizedTest
  @MethodSource("wrongLines")
  void aWrongLineIsNoResult(Script script) {
    FakeNode node = cluster.node(inTurn(script, FakeNode.refuses(403)));
    assertThat(failureOf(Way.LINE.put(cluster.client(node.url())))).isInstanceOf(OutcomeUnknownException.class);
  }

  @ParameterizedTest
  @MethodSource("slow")
  void aCancelledCallClosesItsConnection(Script script) {
    for (Way way : Way.values()) {
      FakeNode node = cluster.node(script);
      CompletableFuture<?> write = way.put(cluster.client(node.url()));
      await("a request", () -> !node.requests.isEmpty());
      write.cancel(false);
      await("no connection", () -> node.openConnections() == 0);
    }
  }

  @ParameterizedTest
  @EnumSource
  void anEndlessAnswerIsCutOff(Way way) {
    FakeNode node =
        cluster.node(inTurn(request -> request.repeatChunk(" ".repeat(1 << 20), Duration.ZERO), FakeNode.SUCCEEDS));
    assertThat(resultOf(way.put(cluster.client(node.url()))).revision()).isEqualTo(7);
    await("the first connection is closed", () -> node.requests.get(0).socket().isClosed());
  }

  @Test
  void aPipelineThatNeverEndsGivesItsResultAndIsClosed() {
    FakeNode node = cluster.node(request -> request.repeatChunk(line(0, 200, WRITTEN), Duration.ofMillis(10)));
    assertThat(resultOf(Way.LINE.put(cluster.client(node.url()))).revision()).isEqualTo(7);
    await("no connection", () -> node.openConnections() == 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"SSH-2.0-OpenSSH_9.2\r\n", "HTTP/1.1 200 OK\r\nContent-Length: many\r\n\r\n",
      "HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\n<html>\n", "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nxyz\r\n"})
  void aWrongAnswerClosesItsConnection(String answer) {
    FakeNode node = cluster.node(inTurn(request -> request.write(answer), FakeNode.SUCCEEDS));
    resultOf(Way.LINE.put(cluster.client(node.url())));
    await("the first connection is closed", () -> node.requests.get(0).socket().isClosed());
  }
}
