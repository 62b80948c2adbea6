package io.flotilla.bench;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** Records the results of the operations. Any thread may record, but only one thread starts and ends intervals. */
final class Meter {
  private static final int SIGNIFICANT_DIGITS = 3;
  private final Map<Operation.Kind, Recorder> latencies = new EnumMap<>(Operation.Kind.class);
  private final Map<String, LongAdder> errors = new ConcurrentHashMap<>();
  private final LongAdder succeeded = new LongAdder();
  private final List<ProcessHandle> servers;
  private long beganNanos = System.nanoTime();
  private Duration serverTimeBefore = Duration.ZERO;

  /** Also measures the processor time of these processes. */
  Meter(List<ProcessHandle> servers) {
    this.servers = List.copyOf(servers);
    for (Operation.Kind kind : Operation.Kind.values()) {
      latencies.put(kind, new Recorder(SIGNIFICANT_DIGITS));
    }
  }

  void succeeded(Operation.Kind kind, long latencyNanos) {
    latencies.get(kind).recordValue(Math.max(0, latencyNanos));
    succeeded.increment();
  }

  /** Counts a failed operation by its error, such as a status code. */
  void failed(String error) {
    errors.computeIfAbsent(error, _ -> new LongAdder()).increment();
  }

  /** Number of successes so far, over all intervals. */
  long successes() {
    return succeeded.sum();
  }

  /** Ends the current interval and starts the next one. */
  Interval turn() {
    long now = System.nanoTime();
    double seconds = (now - beganNanos) / 1e9;
    beganNanos = now;
    Map<String, Long> errorCounts = new TreeMap<>();
    errors.forEach((error, count) -> {
      long n = count.sumThenReset();
      if (n > 0) {
        errorCounts.put(error, n);
      }
    });
    return new Interval(seconds, latencies.get(Operation.Kind.READ).getIntervalHistogram(),
        latencies.get(Operation.Kind.WRITE).getIntervalHistogram(), errorCounts, turnServerTime());
  }

  private Duration turnServerTime() {
    Duration before = serverTimeBefore;
    serverTimeBefore = servers.stream().flatMap(server -> server.info().totalCpuDuration().stream())
        .reduce(Duration.ZERO, Duration::plus);
    return serverTimeBefore.minus(before);
  }

  /** The results of one interval. Latencies are in nanoseconds. */
  record Interval(double seconds, Histogram reads, Histogram writes, Map<String, Long> errors, Duration serverTime) {
    Histogram all() {
      Histogram all = reads.copy();
      all.add(writes);
      return all;
    }
  }
}
