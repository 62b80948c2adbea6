package io.flotilla.simulation.scenario;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Counts round trips between nodes. All links get the same long delay, so an operation's time is a multiple of it. */
public final class RoundTrips {
  public static final String LAW = "Round trips";
  /** Far above the time of a disk or a client, and below all timeouts. */
  public static final Duration ROUND_TRIP = Duration.ofMillis(40);
  private static final Duration LIMIT = Duration.ofSeconds(30);
  /** A router avoids its own replica for a while if that one has refused a query during its start. */
  private static final Duration SETTLING = Duration.ofSeconds(3);
  private static final int RUNS = 3;

  private final World world;

  /** Delays all links from now on. */
  public RoundTrips(World world) {
    this.world = world;
    Delay oneWay = new Delay(ROUND_TRIP.dividedBy(2), ROUND_TRIP.dividedBy(2));
    world.network().setConditions(new LinkConditions(oneWay, oneWay, 0, 0, 0, 0));
    world.kernel().stallBlockingCalls(_ -> 0);
    world.advance(SETTLING);
  }

  /** Runs the operation several times. The first two do not count: a node first probes its replica, and then asks for commit notices. */
  public void expect(String name, int expected, Supplier<? extends CompletionStage<?>> operation) {
    long _ = count(name, operation);
    long _ = count(name, operation);
    for (int run = 0; run < RUNS; run++) {
      long counted = count(name, operation);
      require(counted == expected, LAW, "%s takes %d round trips instead of %d", name, counted, expected);
    }
  }

  /** Runs the operation once. It starts at a random moment, so that a wait for a heartbeat shows. */
  public long count(String name, Supplier<? extends CompletionStage<?>> operation) {
    world.advance(ROUND_TRIP.plusNanos(world.random().nextLong(ROUND_TRIP.toNanos())));
    long startNanos = world.nowNanos();
    CompletableFuture<Long> endNanos = operation.get().thenApply(_ -> world.nowNanos()).toCompletableFuture();
    require(world.kernel().until(endNanos::isDone, LIMIT), "Progress", "%s does not end", name);
    return Math.round((double) (endNanos.join() - startNanos) / ROUND_TRIP.toNanos());
  }
}
