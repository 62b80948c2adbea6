package io.flotilla.metrics;

import io.flotilla.cluster.register.RegisterEvents;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.atomic.AtomicInteger;

/** Metrics of a node's registers. The metrics of HTTP count their requests. */
public final class RegisterMetrics implements RegisterEvents {
  private final AtomicInteger storedNames = new AtomicInteger();
  private final Counter retries;
  private final Counter sweeps;

  public RegisterMetrics(MeterRegistry registry) {
    Gauge.builder("flotilla.register.names", storedNames::get)
        .description("registers that this node stores, with or without a value").register(registry);
    retries = Counter.builder("flotilla.register.retries")
        .description("request retries, after a refusal or a timeout").register(registry);
    sweeps = Counter.builder("flotilla.register.sweeps")
        .description("sweeps that this node has completed").register(registry);
  }

  @Override
  public void retried() {
    retries.increment();
  }

  @Override
  public void stored(int names) {
    storedNames.set(names);
  }

  @Override
  public void swept() {
    sweeps.increment();
  }
}
