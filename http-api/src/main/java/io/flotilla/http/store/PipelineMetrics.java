package io.flotilla.http.store;

import io.flotilla.kv.KvRequest;
import io.flotilla.metrics.Latencies;
import io.flotilla.metrics.LoadMeter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Counts each line of a pipeline. For the console's charts, a line is a request. */
final class PipelineMetrics {
  private record Labels(String op, int status) {}

  private final LoadMeter load;
  private final Meter.MeterProvider<Timer> operations;
  /** A search in the registry would cost more than the measurement. */
  private final Map<Labels, Timer> timers = new ConcurrentHashMap<>();

  PipelineMetrics(MeterRegistry registry, LoadMeter load) {
    this.load = load;
    operations = Timer.builder("flotilla.http.pipeline.operations")
        .description("count and latency of completed pipeline lines")
        .serviceLevelObjectives(Latencies.buckets()).withRegistry(registry);
    timerOf(new Labels("get", 200)); // So that the metric exists before the first pipeline.
  }

  void answered(PipelineParser.Line line, int status, long startedNanos) {
    long nanos = System.nanoTime() - startedNanos;
    load.onRequest(nanos);
    timerOf(new Labels(nameOf(line), status)).record(nanos, TimeUnit.NANOSECONDS);
  }

  private Timer timerOf(Labels labels) {
    return timers.computeIfAbsent(labels,
        _ -> operations.withTags("op", labels.op, "status", Integer.toString(labels.status)));
  }

  static String nameOf(PipelineParser.Line line) {
    return !(line instanceof PipelineParser.Accepted accepted) ? "refused" : switch (accepted.operation()) {
      case KvRequest.Put _ -> "put";
      case KvRequest.Append _ -> "append";
      case KvRequest.Add _ -> "add";
      case KvRequest.Delete _ -> "delete";
      case KvRequest.Get _ -> "get";
    };
  }
}
