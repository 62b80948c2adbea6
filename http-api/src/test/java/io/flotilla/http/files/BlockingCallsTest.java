package io.flotilla.http.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.files.namespace.Refusal;
import io.flotilla.http.ReadAnswers;
import io.flotilla.http.Response;
import io.flotilla.port.budget.FairBudget;
import io.flotilla.port.budget.User;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BlockingCallsTest {
  private final CompletableFuture<Refusal> reply = new CompletableFuture<>();
  private final BlockingCalls<String> calls = new BlockingCalls<>(Optional.of("store"));
  private final ReadAnswers reads = new ReadAnswers(new FairBudget(1 << 20, 0, () -> 0).newAccount(User.UNCHECKED).newShare());

  @Test
  void callsBeyondTheLimitAreRefusedAndFailedCallsMakeRoom() {
    List<CompletionStage<Response>> waiting = Stream.generate(() -> calls.answer(reads, _ -> {
      throw reply.join().because("no leader");
    })).limit(BlockingCalls.MAX_CALLS).toList();

    assertThatThrownBy(() -> calls.answer(reads, store -> store)).hasMessageContaining("overloaded");
    reply.complete(Refusal.UNAVAILABLE);
    assertThat(waiting).map(BlockingCallsTest::statusOf).containsOnly(503);
    assertThat(statusOf(calls.answer(reads, store -> store))).isEqualTo(200);
  }

  @Test
  void aLateCallNamesTheGroup() {
    assertThat(calls.answer(reads, Duration.ZERO, _ -> reply.join()).toCompletableFuture().join().bytes()).asString().contains("files_1");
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
