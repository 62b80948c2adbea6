package io.flotilla.simulation.world;

import io.flotilla.raft.actor.RaftGroupSettings;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** The setting {@code follower-commit} of each node. Operators change it node by node, so a group can have both values. */
public final class FollowerCommits {
  private static final int STARTS_PER_CHANGE = 5;

  private final RandomGenerator random;
  private boolean isMixed;

  /** Has its own generator, so that the run's other choices do not depend on it. */
  FollowerCommits(long seed) {
    random = new SplittableRandom(seed ^ 0xFC0);
  }

  /** From now on, some starts of a node turn the setting off. */
  public void mix() {
    isMixed = true;
  }

  RaftGroupSettings applyTo(RaftGroupSettings settings) {
    return isMixed && random.nextInt(STARTS_PER_CHANGE) == 0 ? settings.withoutFollowerCommit() : settings;
  }
}
