package io.flotilla.metrics;

import io.flotilla.cluster.throttle.Throttles;
import io.flotilla.cluster.throttle.Waits;
import io.flotilla.traffic.ClientPort;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Shows which users wait at the ports, and for how long. Thread-safe. */
public final class AdmissionMetrics {
  /** Otherwise the series would grow with each address that has ever been throttled. */
  private static final int MAX_SERIES = 100;
  /** No stored name has parentheses. */
  private static final String OTHERS = "(other)";

  private record Key(ClientPort port, String user) {}

  private record Series(Timer waits, Counter refusals) {}

  private final MeterRegistry registry;
  private final Map<Key, Series> series = new ConcurrentHashMap<>();

  private AdmissionMetrics(MeterRegistry registry) {
    this.registry = registry;
  }

  public static void bindTo(MeterRegistry registry, Throttles throttles) {
    AdmissionMetrics metrics = new AdmissionMetrics(registry);
    for (ClientPort port : Throttles.PORTS) {
      Gauge.builder("flotilla.admission.waiting", throttles.of(port)::waiting).tag("port", port.label())
          .description("requests that wait for admission").register(registry);
      Gauge.builder("flotilla.admission.window.bytes", throttles.of(port)::windowBytes).tag("port", port.label())
          .description("the cost of the writes that may be in flight").register(registry);
      Series _ = metrics.seriesOf(new Key(port, OTHERS));
    }
    throttles.reportTo(metrics::onWaited);
  }

  private void onWaited(Waits waits) {
    Key own = new Key(waits.port(), waits.name());
    Series found = seriesOf(series.size() < MAX_SERIES || series.containsKey(own) ? own : new Key(waits.port(), OTHERS));
    found.waits.record(waits.waitedNanos(), TimeUnit.NANOSECONDS);
    found.refusals.increment((double) waits.refused());
  }

  private Series seriesOf(Key key) {
    return series.computeIfAbsent(key, _ -> {
      Tags tags = Tags.of("port", key.port.label(), "user", key.user);
      return new Series(
          Timer.builder("flotilla.admission.wait").tags(tags).description("the waits of throttled requests").register(registry),
          Counter.builder("flotilla.admission.refused").tags(tags).description("throttled requests that were never sent").register(registry));
    });
  }
}
