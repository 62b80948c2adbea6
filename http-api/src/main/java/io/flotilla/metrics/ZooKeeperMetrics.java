package io.flotilla.metrics;

import io.flotilla.zookeeper.gateway.CloseReason;
import io.flotilla.zookeeper.gateway.Gateway;
import io.flotilla.zookeeper.gateway.GatewayEvents;
import io.flotilla.zookeeper.socket.PortStatus;
import io.flotilla.zookeeper.socket.ZooKeeperPort;
import io.flotilla.zookeeper.wire.Opcode;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter.MeterProvider;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Metrics of a node's port for ZooKeeper's clients, and of its gateway. */
public final class ZooKeeperMetrics implements GatewayEvents {
  private static final long STATUS_MILLIS = 250;

  private final MeterRegistry registry;
  private final MeterProvider<Timer> requests;
  /** After the constructor, only the gateway's actor uses it. */
  private final Map<Opcode, Timer> timers = new EnumMap<>(Opcode.class);
  private volatile PortStatus latest = PortStatus.UNUSED;

  public ZooKeeperMetrics(MeterRegistry registry) {
    this.registry = registry;
    requests = Timer.builder("flotilla.zookeeper.requests").description("count and latency of completed requests")
        .serviceLevelObjectives(Latencies.buckets()).withRegistry(registry);
    var _ = timerOf(Opcode.PING); // So that the metric exists before the first client.
  }

  @Override
  public void answered(Opcode opcode, long latencyNanos) {
    timerOf(opcode).record(latencyNanos, TimeUnit.NANOSECONDS);
  }

  private Timer timerOf(Opcode opcode) {
    Timer timer = timers.get(opcode);
    if (timer == null) {
      timer = requests.withTag("op", lower(opcode));
      timers.put(opcode, timer);
    }
    return timer;
  }

  /** Registers the gauges. If the port's thread is busy, they keep their former values. */
  public GaugeRefresh show(ZooKeeperPort port, Gateway gateway) {
    gauge("connections", "open connections", () -> latest.connections());
    gauge("request.bytes.in.flight", "memory used by requests in progress", () -> latest.requestBytes());
    gauge("buffer.bytes", "memory used by unsent responses and events, and by incomplete TLS records", () -> latest.bufferBytes());
    gauge("watches", "watches of this node's connections", () -> gateway.status().watches());
    gauge("feed.lag", "zxids by which this node's events are behind its newest response", () -> gateway.status().feedLag());
    for (CloseReason reason : CloseReason.values()) {
      FunctionCounter.builder("flotilla.zookeeper.connections.closed", this, metrics -> metrics.latest.closedFor(reason))
          .description("closed connections").tag("reason", lower(reason)).register(registry);
    }
    return _ -> port.status().thenAccept(status -> latest = status).toCompletableFuture()
        .completeOnTimeout(null, STATUS_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void gauge(String name, String description, Supplier<Number> value) {
    Gauge.builder("flotilla.zookeeper." + name, value).description(description).register(registry);
  }

  private static String lower(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
