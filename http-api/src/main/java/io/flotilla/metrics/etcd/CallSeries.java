package io.flotilla.metrics.etcd;

import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.Method;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The series {@code grpc_server_…}. As in etcd, they all exist from the start, and include the calls in JSON. Thread-safe. */
final class CallSeries {
  private record OfMethod(Counter started, Map<Code, Counter> handled, Optional<Timer> duration) {}

  private final Map<Method, OfMethod> byMethod = new EnumMap<>(Method.class);

  CallSeries(MeterRegistry registry) {
    for (Method method : Method.values()) {
      byMethod.put(method, register(registry, method));
    }
  }

  private static OfMethod register(MeterRegistry registry, Method method) {
    String path = method.grpcPath();
    int slash = path.lastIndexOf('/');
    String type = method.hasManyRequests() ? "bidi_stream" : method.hasManyResponses() ? "server_stream" : "unary";
    Tags tags = Tags.of("grpc_service", path.substring(1, slash), "grpc_method", path.substring(slash + 1), "grpc_type", type);
    Map<Code, Counter> handled = new EnumMap<>(Code.class);
    for (Code code : Code.values()) {
      handled.put(code, Counter.builder("grpc.server.handled").description("completed calls").tags(tags)
          .tag("grpc_code", code.goName()).register(registry));
    }
    Optional<Timer> duration = method.mayWait() ? Optional.empty()
        : Optional.of(EtcdSeries.histogram("grpc.server.handling", "latency of calls, without streams and waits for locks").tags(tags).register(registry));
    return new OfMethod(Counter.builder("grpc.server.started").description("started calls").tags(tags).register(registry), handled, duration);
  }

  void started(Method method) {
    byMethod.get(method).started().increment();
  }

  void ended(Method method, Code code, long durationNanos) {
    OfMethod series = byMethod.get(method);
    series.handled().get(code).increment();
    if (series.duration().isPresent()) {
      series.duration().get().record(durationNanos, TimeUnit.NANOSECONDS);
    }
  }
}
