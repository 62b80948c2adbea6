package io.flotilla.client;

import static io.flotilla.client.FakeCluster.await;
import static io.flotilla.client.FakeCluster.failureOf;
import static io.flotilla.client.FakeCluster.inTurn;
import static io.flotilla.client.FakeCluster.resultOf;
import static io.flotilla.client.FakeNode.HANGS_UP;
import static io.flotilla.client.FakeNode.SILENT;
import static io.flotilla.client.FakeNode.SUCCEEDS;
import static io.flotilla.client.FakeNode.problem;
import static io.flotilla.client.FakeNode.refuses;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.FakeNode.Script;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A write of a register has no stamp, so the client repeats only what was certainly not applied. */
class RegisterCallsTest {
  @RegisterExtension
  final FakeCluster cluster = new FakeCluster();

  private AsyncRegisters registersAt(FakeNode node) {
    return cluster.client(node.url()).async().registers();
  }

  @Test
  void aRefusedWriteIsRepeatedWithoutAStamp() {
    FakeNode node = cluster.node(inTurn(refuses(503), SUCCEEDS));

    assertThat(resultOf(registersAt(node).putIfVersion("a/b", "east", 0))).isEqualTo(1);

    assertThat(node.requests).hasSize(2).allSatisfy(request -> {
      assertThat(request.target()).isEqualTo("/v1/registers/a%2Fb?version=0");
      assertThat(request.body()).isEqualTo("east");
      assertThat(request.headers()).doesNotContainKey("Flotilla-Session");
    });
  }

  static Stream<Script> doubtfulAnswers() {
    return Stream.of(HANGS_UP, request -> request.replyToEach(504, problem("unknown", "")),
        request -> request.reply(503, "<html>A proxy</html>"), request -> request.reply(200, "{}"));
  }

  @ParameterizedTest
  @MethodSource("doubtfulAnswers")
  void aWriteThatMayBeAppliedIsNotRepeated(Script answer) {
    FakeNode node = cluster.node(inTurn(answer, refuses(412)));

    assertThat(failureOf(registersAt(node).deleteIfVersion("a", 3))).isInstanceOf(OutcomeUnknownException.class);
    assertThat(node.requests).hasSize(1);
  }

  @Test
  void aSilentWriteWaitsForItsNode() throws IOException {
    FakeNode node = cluster.node(SILENT);
    AsyncRegisters registers = registersAt(node);
    CompletableFuture<Long> write = registers.put("written", "east");
    await("the write", () -> !node.requests.isEmpty());
    CompletableFuture<?> read = registers.get("read");
    await("the repetition of a later read", () -> node.requests.size() >= 3);

    SUCCEEDS.answer(node.requests.get(0));

    assertThat(resultOf(write)).isEqualTo(1);
    assertThat(read).isNotDone();
    assertThat(node.requests).filteredOn(request -> request.target().endsWith("written")).hasSize(1);
  }

  @Test
  void aWriteThatHasNotLeftGoesToTheNextUrl() throws IOException {
    FakeNode node = cluster.node(SUCCEEDS);
    Flotilla client = cluster.client(cluster.refusingUrl(), node.url());

    assertThat(client.registers().put("a", "east")).isEqualTo(1);
    assertThat(node.requests).hasSize(1);
  }

  @Test
  void anotherVersionIsAFailedCondition() {
    FakeNode node = cluster.node(request -> request.replyToEach(412, problem("not-applied", "") + ",\"version\":5"));

    assertThat(failureOf(registersAt(node).putIfVersion("a", "east", 4)))
        .isInstanceOfSatisfying(ConditionFailedException.class, failed -> assertThat(failed.version()).isEqualTo(5));
  }

  @Test
  void aReadHasTheValueAndTheVersion() {
    AsyncRegisters registers = registersAt(cluster.node(request -> {
      switch (request.target()) {
        case "/v1/registers" -> request.reply(200, "{\"names\":[\"a\",\"b\"]}");
        case "/v1/registers/a" -> request.reply(200, "east", "Flotilla-Version: 4\r\n");
        default -> refuses(404).answer(request);
      }
    }));

    assertThat(resultOf(registers.get("a"))).contains(new Register("a", "east".getBytes(StandardCharsets.UTF_8), 4));
    assertThat(resultOf(registers.get("c"))).isEmpty();
    assertThat(resultOf(registers.list())).containsExactly("a", "b");
  }
}
