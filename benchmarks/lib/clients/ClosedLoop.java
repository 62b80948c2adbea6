import module java.base;

import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** Keeps a number of operations in progress. The thread that receives a reply starts the next operation. */
final class ClosedLoop {
  private static final int SIGNIFICANT_DIGITS = 3;
  private static final int TIMEOUT_SECONDS = 10;
  /** Without a pause, a store that refuses operations would get a flood of them. */
  private static final Executor AFTER_PAUSE = CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS);

  private final LongFunction<CompletionStage<?>> operation;
  private final AtomicLong started = new AtomicLong();
  private final Recorder latencies = new Recorder(SIGNIFICANT_DIGITS);
  private final AtomicLong failures = new AtomicLong();
  private final CountDownLatch inProgress;
  private volatile boolean stopping;

  private ClosedLoop(int outstanding, LongFunction<CompletionStage<?>> operation) {
    this.operation = operation;
    this.inProgress = new CountDownLatch(outstanding);
  }

  /**
   * Returns the result as JSON.
   *
   * @param operation starts the operation with this number
   */
  static String measure(Order order, LongFunction<CompletionStage<?>> operation) throws InterruptedException {
    return new ClosedLoop(order.outstanding(), operation).run(order);
  }

  private String run(Order order) throws InterruptedException {
    for (int i = 0; i < order.outstanding(); i++) {
      startNext();
    }
    Thread.sleep(order.warmUpMillis());
    latencies.reset();
    long failuresBefore = failures.get();
    long beganNanos = System.nanoTime();
    Thread.sleep(order.durationMillis());
    Histogram micros = latencies.getIntervalHistogram();
    double seconds = (System.nanoTime() - beganNanos) / 1e9;
    long failed = failures.get() - failuresBefore;
    stopping = true;
    inProgress.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    return String.format(Locale.ROOT, "{\"operationsPerSecond\":%.0f,\"p99Millis\":%.3f,\"failures\":%d}",
        micros.getTotalCount() / seconds, micros.getValueAtPercentile(99) / 1e3, failed + inProgress.getCount());
  }

  private void startNext() {
    if (stopping) {
      inProgress.countDown();
      return;
    }
    long startedNanos = System.nanoTime();
    start().whenComplete((_, failure) -> {
      if (failure == null) {
        latencies.recordValue((System.nanoTime() - startedNanos) / 1_000);
        startNext();
      } else {
        onFailure(failure);
      }
    });
  }

  private CompletionStage<?> start() {
    try {
      return operation.apply(started.getAndIncrement());
    } catch (RuntimeException failure) {
      return CompletableFuture.failedStage(failure);
    }
  }

  private void onFailure(Throwable failure) {
    if (failures.getAndIncrement() == 0) {
      System.err.println("first failure: " + failure);
    }
    AFTER_PAUSE.execute(this::startNext);
  }
}
