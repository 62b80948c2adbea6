package io.flotilla.http.store;

import io.flotilla.kv.KvReply;
import io.flotilla.kv.watch.WatchReply;
import io.flotilla.kv.watch.Watches;
import io.flotilla.metrics.Latencies;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.TimeUnit;

/** The metrics of this node's watchers. */
final class WatchMetrics {
  private final Timer watchDelay;
  private final Counter lostWatches;

  WatchMetrics(MeterRegistry registry, Watches watches) {
    Gauge.builder("flotilla.parked.queries", watches, Watches::parkedQueries)
        .description("queries of this node's watchers that wait at replicas").register(registry);
    watchDelay = Timer.builder("flotilla.watch.delay").description("time from the commit of a change until it is sent, without the network")
        .serviceLevelObjectives(Latencies.buckets()).register(registry);
    lostWatches = Counter.builder("flotilla.watch.lost").description("watches that were refused because their id is outside the history").register(registry);
  }

  /** Records one reply to a watcher. */
  void sent(WatchReply reply) {
    if (reply instanceof WatchReply.Page page && !page.events().isEmpty()) {
      watchDelay.record(System.nanoTime() - page.committedNanos(), TimeUnit.NANOSECONDS);
    } else if (reply instanceof WatchReply.Refused(KvReply.HistoryLost _)) {
      lostWatches.increment();
    }
  }
}
