package io.flotilla.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Metrics of the JVM, and the version of Flotilla. */
public final class ProcessMetrics {
  private static final List<MeterBinder> BINDERS = List.of(new JvmMemoryMetrics(), new JvmThreadMetrics(), new ClassLoaderMetrics(),
      new ProcessorMetrics(), new FileDescriptorMetrics(), new UptimeMetrics());

  private ProcessMetrics() {}

  public static void bindTo(MeterRegistry registry, String version) {
    BINDERS.forEach(binder -> binder.bindTo(registry));
    Gauge.builder("flotilla.build.info", () -> 1)
        .description("always 1; the tags contain the version of Flotilla and of Java")
        .tags("version", version, "java", Runtime.version().toString())
        .register(registry);
    // The maxima of the pools do not add up to this. With ZGC, each of the two generations reports the whole heap.
    Gauge.builder("flotilla.heap.max", Runtime.getRuntime()::maxMemory).baseUnit("bytes")
        .description("the maximum heap size")
        .register(registry);
  }

  /**
   * Records the work of the garbage collector until the node has stopped. A node can start again in the same JVM, whose listeners would
   * otherwise keep the old registry, and all that its gauges refer to.
   */
  public static void recordPauses(MeterRegistry registry, CompletionStage<?> stopped) {
    JvmGcMetrics collections = new JvmGcMetrics();
    collections.bindTo(registry);
    stopped.whenComplete((_, _) -> collections.close());
  }
}
