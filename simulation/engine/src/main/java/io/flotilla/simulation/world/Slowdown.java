package io.flotilla.simulation.world;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** One part of a node is slow. Each of its operations takes a time from {@code delay} longer than usual. */
public record Slowdown(Part part, Delay delay) {
  /** The default of {@code flotilla.raft.stall-timeout}. A slower part counts as hung. */
  public static final Duration LONGEST = Duration.ofSeconds(5);

  public enum Part {
    /** Writes that arrive during a sync share the next one, as in the real journal. */
    SYNC,
    /** Each message from or to the node. */
    LINK,
    /** Each batch of commands, and the node's other blocking calls. */
    APPLY,
    /** The process pauses again and again. */
    PAUSE
  }

  /** Any part, with any delay. */
  public static Slowdown any(RandomGenerator random) {
    return new Slowdown(Part.values()[random.nextInt(Part.values().length)], delayUpTo(LONGEST, random));
  }

  /**
   * A steady or uneven delay. Every length is possible, because a fault may show only between two timeouts. Half of the
   * delays are below a sixteenth of the limit.
   */
  public static Delay delayUpTo(Duration limit, RandomGenerator random) {
    long maxNanos = (long) (limit.toNanos() * StrictMath.pow(random.nextDouble(), 4));
    long minNanos = random.nextBoolean() ? maxNanos : (long) (maxNanos * random.nextDouble());
    return new Delay(Duration.ofNanos(minNanos), Duration.ofNanos(maxNanos));
  }
}
