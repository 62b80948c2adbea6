package io.flotilla.http;

import io.flotilla.kv.KvReply;
import io.flotilla.kv.watch.WatchReply;
import io.flotilla.kv.watch.Watches;
import io.flotilla.metrics.LoadMeter;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Counts and latencies by route, method and status. */
final class HttpMetrics {
  private static final Set<String> METHODS = Set.of("GET", "PUT", "POST", "DELETE");
  private static final Duration[] BUCKETS = {Duration.ofNanos(500_000), Duration.ofMillis(1), Duration.ofMillis(2),
      Duration.ofMillis(5), Duration.ofMillis(10), Duration.ofMillis(25), Duration.ofMillis(100), Duration.ofMillis(500),
      Duration.ofSeconds(2)};

  private final Meter.MeterProvider<Timer> requests;
  private final LoadMeter load;
  private final Timer watchDelay;
  private final Counter lostWatches;

  HttpMetrics(MeterRegistry registry, LoadMeter load, ByteBudget budget, Connections connections, Watchers watchers, Watches watches) {
    this.load = load;
    requests = Timer.builder("flotilla.http.requests").description("count and latency of answered requests")
        .serviceLevelObjectives(BUCKETS).withRegistry(registry);
    Gauge.builder("flotilla.http.request.bytes.in.flight", budget, ByteBudget::takenBytes)
        .description("bytes of request bodies and large answers in memory").register(registry);
    Gauge.builder("flotilla.http.connections", connections, Connections::open)
        .description("open connections").register(registry);
    Gauge.builder("flotilla.watchers", watchers, Watchers::count).description("streams, long polls and requests that wait for a lock").register(registry);
    Gauge.builder("flotilla.parked.queries", watches, Watches::parkedQueries)
        .description("queries of this node's watchers that wait at leaders").register(registry);
    watchDelay = Timer.builder("flotilla.watch.delay").description("time from the commit of a change until it is sent, without the network")
        .serviceLevelObjectives(BUCKETS).register(registry);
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

  /**
   * Records one response.
   *
   * @param route {@code null} if the path matches no route
   */
  void answered(Route route, String method, int status, long startedNanos) {
    long nanos = System.nanoTime() - startedNanos;
    if (route == Route.KEY || route == Route.APPEND || route == Route.SCAN || route == Route.BATCH) {
      load.onRequest(nanos);
    }
    requests.withTags("route", route == null ? "other" : route.template(), "method", METHODS.contains(method) ? method : "other",
        "status", Integer.toString(status)).record(nanos, TimeUnit.NANOSECONDS);
  }
}
