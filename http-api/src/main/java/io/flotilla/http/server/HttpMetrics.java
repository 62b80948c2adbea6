package io.flotilla.http.server;

import io.flotilla.http.PathTemplate;
import io.flotilla.http.Watchers;
import io.flotilla.metrics.Latencies;
import io.flotilla.port.budget.FairBudget;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Counts and latencies by route, method and status. */
final class HttpMetrics {
  private static final Set<String> METHODS = Set.of("GET", "PUT", "POST", "DELETE");

  private record Labels(String route, String method, int status) {}

  private final Meter.MeterProvider<Timer> requests;
  /** Finding a timer in the registry would cost more than the rest of a read. */
  private final Map<Labels, Timer> timers = new ConcurrentHashMap<>();

  HttpMetrics(MeterRegistry registry, FairBudget budget, Connections connections, Watchers watchers) {
    requests = Timer.builder("flotilla.http.requests").description("count and latency of completed requests")
        .serviceLevelObjectives(Latencies.buckets()).withRegistry(registry);
    Gauge.builder("flotilla.http.request.bytes.in.flight", budget, FairBudget::heldBytes)
        .description("bytes of request bodies and large responses in memory").register(registry);
    Gauge.builder("flotilla.http.connections", connections, Connections::open)
        .description("open connections").register(registry);
    Gauge.builder("flotilla.watchers", watchers, Watchers::count).description("streams, long polls and requests that wait for a lock").register(registry);
  }

  /** Records one response. {@code template} is empty if the path matches no route. */
  void answered(Optional<PathTemplate> template, String method, int status, long startedNanos) {
    Labels labels = new Labels(template.map(PathTemplate::toString).orElse("other"), METHODS.contains(method) ? method : "other", status);
    timers.computeIfAbsent(labels, this::newTimer).record(System.nanoTime() - startedNanos, TimeUnit.NANOSECONDS);
  }

  private Timer newTimer(Labels labels) {
    return requests.withTags("route", labels.route, "method", labels.method, "status", Integer.toString(labels.status));
  }
}
