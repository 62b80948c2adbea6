package io.flotilla.http.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.files.namespace.Refusal;
import io.flotilla.http.ByteBudget;
import io.flotilla.http.ReadAnswers;
import io.flotilla.http.Response;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BlockingCallsTest {
  private final CompletableFuture<Refusal> reply = new CompletableFuture<>();
  private final BlockingCalls<String> calls = new BlockingCalls<>(Optional.of("store"), new ReadAnswers(new ByteBudget(1 << 20)));

  @Test
  void callsBeyondTheLimitAreRefusedAndFailedCallsMakeRoom() {
    List<CompletionStage<Response>> waiting = Stream.generate(() -> calls.answer(_ -> {
      throw reply.join().because("no leader");
    })).limit(BlockingCalls.MAX_CALLS).toList();

    assertThatThrownBy(() -> calls.answer(store -> store)).hasMessageContaining("overloaded");
    reply.complete(Refusal.UNAVAILABLE);
    assertThat(waiting).map(BlockingCallsTest::statusOf).containsOnly(503);
    assertThat(statusOf(calls.answer(store -> store))).isEqualTo(200);
  }

  @Test
  void aLateCallNamesTheGroup() {
    assertThat(calls.answer(Duration.ZERO, _ -> reply.join()).toCompletableFuture().join().bytes()).asString().contains("files_1");
    reply.complete(Refusal.UNAVAILABLE);
  }

  @Test
  void aChangeWhoseOutcomeIsUnknownIsNotReportedAsRefused() {
    assertThat(statusOf(calls.change(_ -> {
      throw Refusal.OUTCOME_UNKNOWN.because("the leader has died");
    }))).isEqualTo(504);
  }

  private static int statusOf(CompletionStage<Response> answer) {
    return answer.toCompletableFuture().join().status();
  }
}
