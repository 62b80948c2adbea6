package io.flotilla.cluster.membership;

import com.typesafe.config.Config;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.LightArrayRevolverScheduler;
import org.apache.pekko.event.LoggingAdapter;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * Pekko's scheduler, except that a delay of ten years or more means "never". Pekko Cluster has no switch for its gossip of reachability,
 * only an interval, and Pekko's own scheduler refuses an interval of more than some months. The settings say 100 years, because Pekko
 * also schedules fractions of an interval.
 */
public final class NodeScheduler extends LightArrayRevolverScheduler {
  private static final long NEVER_DAYS = 3_650;

  /** Pekko calls this constructor. */
  public NodeScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {
    super(config, log, threads);
  }

  @Override
  public Cancellable scheduleOnce(FiniteDuration delay, Runnable task, ExecutionContext executor) {
    return isNever(delay) ? Cancellable.alreadyCancelled() : super.scheduleOnce(delay, task, executor);
  }

  @Override
  public Cancellable scheduleWithFixedDelay(FiniteDuration firstDelay, FiniteDuration delay, Runnable task, ExecutionContext executor) {
    return isNever(firstDelay) ? Cancellable.alreadyCancelled() : super.scheduleWithFixedDelay(firstDelay, delay, task, executor);
  }

  private static boolean isNever(FiniteDuration delay) {
    return delay.toDays() >= NEVER_DAYS;
  }
}
