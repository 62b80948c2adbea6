package io.flotilla.client;

import static io.flotilla.client.FakeCluster.SHORT;
import static io.flotilla.client.FakeCluster.assertNotApplied;
import static io.flotilla.client.FakeCluster.await;
import static io.flotilla.client.FakeCluster.failureOf;
import static io.flotilla.client.FakeCluster.resultOf;
import static io.flotilla.client.FakeNode.SUCCEEDS;
import static io.flotilla.client.FakeNode.refuses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.flotilla.client.FakeCluster.Way;
import io.flotilla.client.FakeNode.Received;
import io.flotilla.client.NotAppliedException.Reason;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node accepts only the token {@code new}, and the client begins with another one. */
class TokenSupplierTest {
  @RegisterExtension
  final FakeCluster cluster = new FakeCluster();
  private final AtomicInteger questions = new AtomicInteger();

  private FakeNode node(int refusal) {
    return cluster.node(request ->
        (request.headers().get("Authorization").equals("Bearer new") ? SUCCEEDS : refuses(refusal)).answer(request));
  }

  private FlotillaBuilder builder(FakeNode node, Supplier<String> later) {
    return Flotilla.at(node.url()).tokenSupplier(() -> questions.getAndIncrement() == 0 ? "old" : later.get());
  }

  private Flotilla client(FakeNode node, Supplier<String> later) {
    return cluster.closeLater(builder(node, later).build());
  }

  @ParameterizedTest
  @CsvSource({"LINE, 401", "SINGLE, 401", "LINE, 429"})
  void aRefusedWriteIsRepeatedWithTheNewTokenAndTheSameStamp(Way way, int refusal) {
    FakeNode node = node(refusal);

    assertThat(resultOf(way.put(client(node, () -> "new\n"))).revision()).isEqualTo(7);
    assertThat(node.requests.stream().map(Received::stamp).distinct()).hasSize(1);
  }

  @Test
  void theNewTokenGoesToTheNodeThatKnowsOfTheRotation() {
    await("a call that stays with one node, which only a silence prevents", () -> {
      FakeNode.Script script = FakeCluster.inTurn(refuses(401), SUCCEEDS);
      List<FakeNode> nodes = List.of(cluster.node(script), cluster.node(script));
      FlotillaBuilder builder = Flotilla.at(nodes.stream().map(FakeNode::url).toList());
      try (Flotilla client = builder.tokenSupplier(() -> UUID.randomUUID().toString()).build()) {
        client.put("k", "v");
      }
      return nodes.stream().anyMatch(node -> node.requests.isEmpty());
    });
  }

  @Test
  void manyRefusedCallsAskTheSupplierOnce() {
    Flotilla client = client(node(401), () -> "new");

    Stream.generate(() -> Way.LINE.put(client)).limit(50).toList().forEach(FakeCluster::resultOf);

    assertThat(questions).hasValue(2);
  }

  @Test
  void aSupplierWithoutAValidTokenEndsTheCall() {
    assertNotApplied(failureOf(client(node(401), () -> "old").async().get("k")), Reason.UNAUTHORIZED);
    assertNotApplied(failureOf(client(node(401), () -> UUID.randomUUID().toString()).async().get("k")), Reason.UNAUTHORIZED);
  }

  @Test
  void aFailureOfTheSupplierIsNamedAndTheNextCallAsksAgain() {
    AtomicReference<String> token = new AtomicReference<>("secret\r\nHeader: 1");
    Flotilla client = client(node(401), token::get);

    Throwable failure = failureOf(client.async().get("k"));
    token.set("new");

    assertNotApplied(failure, Reason.UNAUTHORIZED);
    assertThat(failure).hasMessageContaining("must be one word").hasMessageNotContaining("secret");
    assertThat(client.put("k", "v").revision()).isEqualTo(7);
  }

  @Test
  void aSupplierThatBlocksDoesNotExtendTheTimeLimit() {
    CompletableFuture<String> late = new CompletableFuture<>();
    Flotilla client = cluster.closeLater(builder(node(401), late::join).timeout(SHORT).build());

    assertNotApplied(failureOf(client.async().get("k")), Reason.UNAVAILABLE);
    late.complete("new");
  }

  @Test
  void theFirstTokenIsCheckedAtOnce() {
    assertThatIllegalArgumentException().isThrownBy(Flotilla.at(node(401).url()).tokenSupplier(() -> "")::build);
  }
}
