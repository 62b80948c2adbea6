package io.flotilla.http.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.files.table.Refusal;
import io.flotilla.http.ByteBudget;
import io.flotilla.http.ReadAnswers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.junit.jupiter.api.Test;

class BlockingCallsTest {

  @Test
  void callsBeyondTheLimitAreRefusedAndFailedCallsMakeRoom() {
    CompletableFuture<Refusal> reply = new CompletableFuture<>();
    BlockingCalls<String> calls = new BlockingCalls<>(Optional.of("store"), new ReadAnswers(new ByteBudget(1 << 20)));
    List<CompletionStage<HttpResponse>> waiting = Stream.generate(() -> calls.answer(_ -> {
      throw reply.join().because("no leader");
    })).limit(BlockingCalls.MAX_CALLS).toList();

    assertThatThrownBy(() -> calls.answer(store -> store)).hasMessageContaining("overloaded");
    reply.complete(Refusal.UNAVAILABLE);
    assertThat(waiting).map(BlockingCallsTest::statusOf).containsOnly(503);
    assertThat(statusOf(calls.answer(store -> store))).isEqualTo(200);
  }

  private static int statusOf(CompletionStage<HttpResponse> answer) {
    return answer.toCompletableFuture().join().status().intValue();
  }
}
