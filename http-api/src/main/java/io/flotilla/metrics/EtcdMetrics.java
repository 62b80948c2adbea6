package io.flotilla.metrics;

import io.flotilla.etcd.gateway.Gateway;
import io.flotilla.etcd.gateway.GatewayEvents;
import io.flotilla.etcd.socket.EtcdPort;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.Method;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Metrics of a node's port for etcd's clients, and of its gateway. */
public final class EtcdMetrics implements GatewayEvents {
  private final MeterRegistry registry;
  private final Map<Method, Timer> timers = new ConcurrentHashMap<>();
  private final Map<Code, Counter> errors = new ConcurrentHashMap<>();

  public EtcdMetrics(MeterRegistry registry) {
    this.registry = registry;
    // So that the metrics exist before the first client.
    timers.put(Method.RANGE, timerOf(Method.RANGE));
    errors.put(Code.UNAVAILABLE, counterOf(Code.UNAVAILABLE));
  }

  /** The duration of a call that may wait says nothing about the node. */
  @Override
  public void ended(Method method, Code code, long durationNanos) {
    if (!method.mayWait()) {
      timers.computeIfAbsent(method, this::timerOf).record(durationNanos, TimeUnit.NANOSECONDS);
    }
    if (code != Code.OK) {
      errors.computeIfAbsent(code, this::counterOf).increment();
    }
  }

  private Timer timerOf(Method method) {
    return Timer.builder("flotilla.etcd.requests")
        .description("count and latency of calls, without streams and waits for locks")
        .serviceLevelObjectives(Latencies.buckets()).tag("method", method.name().toLowerCase(Locale.ROOT))
        .register(registry);
  }

  private Counter counterOf(Code code) {
    return Counter.builder("flotilla.etcd.errors").description("failed calls")
        .tag("code", code.name().toLowerCase(Locale.ROOT)).register(registry);
  }

  /** Registers the gauges. */
  public void show(EtcdPort port, Gateway gateway) {
    gauge("connections", "open connections", () -> port.status().connections());
    gauge("calls", "open calls, including streams", () -> port.status().calls());
    gauge("watchers", "watchers of this node's clients", () -> gateway.status().watchers());
    gauge("request.bytes.in.flight", "memory used by requests in progress", () -> port.status().requestBytes());
    gauge("answer.bytes.in.flight", "memory used by responses and events that clients have not read",
        () -> gateway.status().answerBytes());
  }

  private void gauge(String name, String description, Supplier<Number> value) {
    Gauge.builder("flotilla.etcd." + name, value).description(description).register(registry);
  }
}
