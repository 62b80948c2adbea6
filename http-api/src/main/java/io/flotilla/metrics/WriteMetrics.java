package io.flotilla.metrics;

import io.flotilla.cluster.client.RouterRun;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.ToDoubleFunction;

/** Shows how many of a node's writes its own followers have answered, which saves a round trip. */
public final class WriteMetrics {
  private WriteMetrics() {}

  public static void bindTo(MeterRegistry registry, RouterRun run) {
    add(registry, run, "leader", RouterRun::answersOfLeaders);
    add(registry, run, "follower", RouterRun::answersOfFollowers);
  }

  private static void add(MeterRegistry registry, RouterRun run, String role, ToDoubleFunction<RouterRun> count) {
    FunctionCounter.builder("flotilla.raft.writes", run, count)
        .description("this node's commands, by the replica that answered first").tag("answered_by", role).register(registry);
  }
}
