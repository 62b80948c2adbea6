package io.flotilla.metrics;

import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.RequestMonitor;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;

/** Counts the slow requests of each port, including those that the log leaves out. */
public final class SlowRequestMetrics {
  private SlowRequestMetrics() {}

  public static void bindTo(MeterRegistry registry, RequestMonitor requests) {
    for (ClientPort port : ClientPort.values()) {
      FunctionCounter.builder("flotilla.slow.requests", requests, monitor -> monitor.slowRequests(port))
          .description("requests that reached the threshold of the slow-request log").tag("port", port.label())
          .register(registry);
    }
  }
}
