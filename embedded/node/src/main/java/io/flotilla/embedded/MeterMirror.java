package io.flotilla.embedded;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Shows a node's meters in the application's registry. The node records only in its own registry. So the application's
 * filters cannot change {@code /metrics}, and its code never runs on an event loop. Thread-safe.
 */
final class MeterMirror {
  private static final Logger LOG = LoggerFactory.getLogger(MeterMirror.class);
  /** Some meters already have the tag {@code node}, for the node that they describe. */
  private static final String NODE_TAG = "flotilla.node";
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  /** A refresh replaces many of the node's gauges. Their copies stay, so that no scrape misses them. */
  private record Copy(Meter meter, AtomicReference<Meter> source) {}

  private final MeterRegistry registry;
  private final String nodeId;
  private final Map<Meter.Id, Copy> copies = new HashMap<>();
  private final CountDownLatch open = new CountDownLatch(1);
  private boolean hasWarned;

  /** Refuses a second node with the same id, whose meters the registry would silently ignore. */
  MeterMirror(MeterRegistry registry, String nodeId) {
    if (registry.getMeters().stream().anyMatch(meter -> nodeId.equals(meter.getId().getTag(NODE_TAG)))) {
      throw new IllegalArgumentException("flotilla.node.id = %s: must be unique among the nodes that share a MeterRegistry".formatted(nodeId));
    }
    this.registry = registry;
    this.nodeId = nodeId;
  }

  /** Shows the meters now, and then at each interval. A registry has no hook that runs before it is read. */
  void start(Supplier<CompletionStage<List<Meter>>> meters, Executor threads) {
    update(meters.get());
    threads.execute(() -> {
      try {
        while (!open.await(INTERVAL.toSeconds(), TimeUnit.SECONDS)) {
          update(meters.get());
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    });
  }

  /** If the node does not respond, the former meters stay. */
  private void update(CompletionStage<List<Meter>> answer) {
    List<Meter> meters =
        answer.toCompletableFuture().orTimeout(INTERVAL.toSeconds(), TimeUnit.SECONDS).exceptionally(_ -> List.of()).join();
    if (!meters.isEmpty()) {
      show(meters);
    }
  }

  synchronized void show(List<Meter> meters) {
    if (open.getCount() == 0) {
      return;
    }
    Set<Meter.Id> gone = new HashSet<>(copies.keySet());
    for (Meter meter : meters) {
      if (meter.getId().getName().startsWith("flotilla.")) { // The JVM's meters are the application's.
        gone.remove(meter.getId());
        guard(() -> copies.computeIfAbsent(meter.getId(), _ -> copyOf(meter)).source().set(meter));
      }
    }
    gone.forEach(id -> guard(() -> registry.remove(copies.remove(id).meter())));
  }

  /** Removes the meters. Otherwise they would hide those of a restarted node. */
  synchronized void close() {
    show(List.of());
    open.countDown();
  }

  private Copy copyOf(Meter meter) {
    Meter.Id id = meter.getId();
    Tags tags = Tags.of(id.getTags()).and(NODE_TAG, nodeId);
    AtomicReference<Meter> source = new AtomicReference<>(meter);
    Meter copy = switch (id.getType()) {
      case GAUGE -> Gauge.builder(id.getName(), source, MeterMirror::valueOf)
          .baseUnit(id.getBaseUnit()).description(id.getDescription()).tags(tags).register(registry);
      case COUNTER -> FunctionCounter.builder(id.getName(), source, MeterMirror::valueOf)
          .baseUnit(id.getBaseUnit()).description(id.getDescription()).tags(tags).register(registry);
      case TIMER -> FunctionTimer.builder(id.getName(), (Timer) meter, Timer::count,
              timer -> timer.totalTime(TimeUnit.NANOSECONDS), TimeUnit.NANOSECONDS)
          .description(id.getDescription()).tags(tags).register(registry);
      case DISTRIBUTION_SUMMARY, LONG_TASK_TIMER, OTHER -> throw new IllegalArgumentException(id + ": must be a gauge, counter or timer");
    };
    return new Copy(copy, source);
  }

  private static double valueOf(AtomicReference<Meter> source) {
    return source.get().measure().iterator().next().getValue();
  }

  /** The registry may refuse a meter, and its filters and listeners may throw. */
  private void guard(Runnable change) {
    try {
      change.run();
    } catch (RuntimeException refused) {
      LOG.atLevel(hasWarned ? Level.DEBUG : Level.WARN).setCause(refused)
          .log("{} cannot add or remove a meter in the application's registry", nodeId);
      hasWarned = true;
    }
  }
}
