package io.flotilla.simulation.world;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** The slow parts of one node. They stay slow when it restarts. */
public final class Slowdowns {
  private static final Delay BETWEEN_PAUSES = Delay.millis(1, 1000);

  private final World world;
  private final String nodeId;
  private final RandomGenerator random;
  private final Map<Slowdown.Part, Delay> delays = new EnumMap<>(Slowdown.Part.class);
  private boolean isPausing;

  /** Has its own generator, so that a run without slow parts does not depend on it. */
  Slowdowns(World world, String nodeId) {
    this.world = world;
    this.nodeId = nodeId;
    random = new SplittableRandom(world.seed() * 31 + nodeId.hashCode());
  }

  /** Replaces an earlier slowdown of the same part. */
  public void begin(Slowdown slowdown) {
    world.event("%s of %s takes %s to %s", slowdown.part(), nodeId, slowdown.delay().min(), slowdown.delay().max());
    delays.put(slowdown.part(), slowdown.delay());
    if (!isPausing) {
      maybePause();
    }
  }

  /** An operation or a pause in progress keeps its delay. */
  public void end(Slowdown.Part part) {
    if (delays.remove(part) != null) {
      world.event("%s of %s is fast again", part, nodeId);
    }
  }

  public void endAll() {
    for (Slowdown.Part part : Slowdown.Part.values()) {
      end(part);
    }
  }

  public boolean has(Slowdown.Part part) {
    return delays.containsKey(part);
  }

  /** Draws the delay of one operation. 0 unless the part is slow. */
  long extraNanos(Slowdown.Part part) {
    return has(part) ? delays.get(part).nanos(random) : 0;
  }

  private void maybePause() {
    isPausing = has(Slowdown.Part.PAUSE);
    if (isPausing) {
      Node node = world.node(nodeId);
      node.pause();
      world.after(Duration.ofNanos(extraNanos(Slowdown.Part.PAUSE)), () -> {
        node.resume();
        world.after(Duration.ofNanos(BETWEEN_PAUSES.nanos(random)), this::maybePause);
      });
    }
  }
}
