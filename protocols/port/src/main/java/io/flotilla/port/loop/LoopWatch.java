package io.flotilla.port.loop;

import io.flotilla.traffic.LogLimiter;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContext;

/**
 * Finds loops that are held by slow code or by a flood of connections. Their waiting actors move to the system's default
 * dispatcher until the loop is free again. Otherwise Raft's heartbeats would wait too, and the followers would start an
 * election.
 *
 * <p>It runs on the thread of the system's scheduler, which is awake anyway. So it wakes no idle loop.
 */
public final class LoopWatch {
  private static final Logger LOG = LoggerFactory.getLogger(LoopWatch.class);
  private static final Duration INTERVAL = Duration.ofMillis(20);
  private static final long DIVERT_AFTER_NANOS = Duration.ofMillis(50).toNanos();
  private static final long LOG_AFTER_NANOS = Duration.ofMillis(100).toNanos();
  /** Between two lines in the log, and before the first one, because a node that starts waits for its classes to load. */
  private static final Duration LOG_PAUSE = Duration.ofMinutes(1);
  private static final int LOGGED_FRAMES = 20;

  private final List<Loop> loops;
  private final Executor spare;
  private final LongConsumer onLag;
  private final LogLimiter limiter;
  private final Consumer<String> log;

  LoopWatch(EventLoops loops, Executor spare, LongConsumer onLag, Duration logPause, Consumer<String> log) {
    this.loops = loops.loops();
    this.spare = spare;
    this.onLag = onLag;
    this.limiter = new LogLimiter(1, logPause);
    this.log = log;
    limiter.maybeAdmit(System.nanoTime()); // Begins the first pause.
  }

  /** Watches the system's loops until it ends. {@code onLag} gets each sample of a loop's lag, in nanoseconds. */
  public static void start(ActorSystem<?> system, LongConsumer onLag) {
    LoopWatch watch = new LoopWatch(EventLoops.of(system), system.executionContext(), onLag, LOG_PAUSE, LOG::info);
    system.scheduler().scheduleWithFixedDelay(INTERVAL, INTERVAL, watch::look, ExecutionContext.fromExecutor(Runnable::run));
  }

  void look() {
    for (Loop loop : loops) {
      long lagNanos = loop.lagNanos();
      onLag.accept(lagNanos);
      if (loop.isHeld()) { // Only the second look logs. After a pause of the whole JVM, the loop is free again by then.
        maybeLog(loop, lagNanos);
      } else if (lagNanos >= DIVERT_AFTER_NANOS) {
        loop.divertTo(spare);
      }
    }
  }

  private void maybeLog(Loop loop, long lagNanos) {
    if (lagNanos >= LOG_AFTER_NANOS && limiter.maybeAdmit(System.nanoTime()).isPresent()) {
      spare.execute(() -> log.accept("An event loop has been busy for %d ms, so its actors use other threads. It is at %s"
          .formatted(TimeUnit.NANOSECONDS.toMillis(lagNanos), describe(loop.stack()))));
    }
  }

  private static String describe(StackTraceElement[] stack) {
    return Arrays.stream(stack).limit(LOGGED_FRAMES).map(StackTraceElement::toString).collect(Collectors.joining(" < "));
  }
}
