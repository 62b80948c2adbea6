package io.flotilla.metrics;

import io.flotilla.s3.S3Events;
import io.micrometer.core.instrument.Meter.MeterProvider;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Counts and times the requests of a node's S3 port. Thread-safe. */
public final class S3Metrics implements S3Events {
  private record Labels(String call, int status) {}

  private final MeterProvider<Timer> requests;
  /** The registry would build and sort the tags for each request. */
  private final Map<Labels, Timer> timers = new ConcurrentHashMap<>();

  public S3Metrics(MeterRegistry registry) {
    requests = Timer.builder("flotilla.files.requests").description("count and duration of S3 requests")
        .serviceLevelObjectives(Latencies.buckets()).withRegistry(registry);
    var _ = register(new Labels("GetObject", 200)); // So that the metric exists before the first client.
  }

  @Override
  public void onFinished(String call, int status, long durationNanos) {
    Labels labels = new Labels(call, status);
    Timer known = timers.get(labels);
    (known == null ? register(labels) : known).record(durationNanos, TimeUnit.NANOSECONDS);
  }

  private Timer register(Labels labels) {
    return timers.computeIfAbsent(labels, _ -> requests.withTags("call", labels.call, "status", Integer.toString(labels.status)));
  }
}
