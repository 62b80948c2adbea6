package io.flotilla.kv.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CallbacksTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final CompletableFuture<Void> flushed = new CompletableFuture<>();
  private final Callbacks callbacks = new Callbacks(() -> flushed.complete(null));

  @Test
  void theRequestsOfACallbackThatWaitsAreSent() {
    assertThat(CompletableFuture.runAsync(flushed::join, callbacks)).succeedsWithin(PATIENCE);
  }

  @Test
  void aCallbackThatComputesDoesNotHoldUpTheNext() {
    CompletableFuture<Void> next = new CompletableFuture<>();
    callbacks.execute(() -> {
      while (!next.isDone()) {
        Thread.onSpinWait();
      }
    });
    callbacks.execute(() -> next.complete(null));

    assertThat(next).succeedsWithin(PATIENCE);
  }
}
