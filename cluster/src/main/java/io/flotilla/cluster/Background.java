package io.flotilla.cluster;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the failures of work that has no caller to report them to. Otherwise a bug would only show as something that never happens. */
public final class Background {
  private static final Logger LOG = LoggerFactory.getLogger(Background.class);

  private Background() {}

  /** {@code what} is the subject of the sentence "… failed". */
  public static void watch(String what, CompletionStage<?> work) {
    work.whenComplete((_, failure) -> {
      if (failure != null) {
        LOG.error("{} failed", what, failure);
      }
    });
  }

  /** Runs a task at an interval, also after it has failed. The executor by itself would end the schedule silently. */
  public static void repeat(String what, ScheduledExecutorService executor, Duration interval, Runnable task) {
    var _ = executor.scheduleWithFixedDelay(() -> {
      try {
        task.run();
      } catch (RuntimeException bug) {
        LOG.error("{} failed", what, bug);
      }
    }, interval.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
  }
}
