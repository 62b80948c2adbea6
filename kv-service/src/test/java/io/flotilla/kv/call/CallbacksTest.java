package io.flotilla.kv.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CallbacksTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final CompletableFuture<Void> flushed = new CompletableFuture<>();
  private final Callbacks callbacks = new Callbacks(() -> flushed.complete(null));

  @Test
  void theRequestsOfACallbackThatWaitsAreSent() {
    assertThat(CompletableFuture.runAsync(flushed::join, callbacks)).succeedsWithin(PATIENCE);
  }

  @Test
  void callbacksThatAreQueuedTogetherBeginOnlyAfterTheLast() {
    CompletableFuture<Void> last = callbacks.together(() -> {
      assertThat(CompletableFuture.runAsync(() -> { }, callbacks)).failsWithin(Duration.ofMillis(50));
      return CompletableFuture.runAsync(() -> { }, callbacks);
    });

    assertThat(last).succeedsWithin(PATIENCE);
  }

  @ParameterizedTest
  @EnumSource(names = {"RUNNABLE", "WAITING"})
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void shortCallbacksKeepTheirTurnHoweverFarTheyFallBehind(Thread.State state) {
    Callbacks stepped = new Callbacks(() -> { }, Duration.ofDays(1));
    List<Step> steps = Stream.generate(() -> new Step(state)).limit(100).toList();
    steps.forEach(stepped::execute);

    for (Step step : steps) {
      while (step.thread.join().getState() != state) {
        Thread.onSpinWait();
      }
      List<Runnable> spread = stepped.maybeAbandonTurn();
      step.end.complete(null);
      assertThat(spread).isEmpty();
    }
  }

  /** A callback that computes or waits until the test ends it. */
  private record Step(Thread.State state, CompletableFuture<Thread> thread, CompletableFuture<Void> end) implements Runnable {
    Step(Thread.State state) {
      this(state, new CompletableFuture<>(), new CompletableFuture<>());
    }

    @Override
    public void run() {
      thread.complete(Thread.currentThread());
      while (state == Thread.State.RUNNABLE && !end.isDone()) {
        Thread.onSpinWait();
      }
      end.join();
    }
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
