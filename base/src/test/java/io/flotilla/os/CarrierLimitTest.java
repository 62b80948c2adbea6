package io.flotilla.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CarrierLimitTest {
  private volatile boolean hangs = true;

  @Test
  void hungCallsLeaveACarrierAndKeepTheirFailures() throws Exception {
    int count = Runtime.getRuntime().availableProcessors() + 1;
    CountDownLatch begun = new CountDownLatch(count);
    IOException failure = new IOException("Input/output error");
    Callable<Object> hungCall = () -> CarrierLimit.call(() -> {
      begun.countDown();
      while (hangs) {
        Thread.onSpinWait(); // Like a file call, this holds the carrier.
      }
      throw failure;
    });
    List<Future<Object>> calls;
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      calls = Stream.generate(() -> threads.submit(hungCall)).limit(count).toList();
      try {
        assertThat(begun.await(1, TimeUnit.MINUTES)).isTrue();
        assertThat(threads.submit(() -> "served").get(1, TimeUnit.MINUTES)).isEqualTo("served");
      } finally {
        hangs = false;
      }
    }
    assertThat(calls).allSatisfy(call -> assertThat(call.exceptionNow()).isSameAs(failure));
  }
}
