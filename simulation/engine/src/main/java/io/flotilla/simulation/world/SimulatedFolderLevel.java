package io.flotilla.simulation.world;

import io.flotilla.codec.Level;
import io.flotilla.persistence.FolderLevel;

/** The level of a simulated data folder. Raising it takes no time. */
final class SimulatedFolderLevel implements FolderLevel {
  private final int creatorLevel;
  private int level = Level.FIRST;

  SimulatedFolderLevel(int creatorLevel) {
    this.creatorLevel = creatorLevel;
  }

  @Override
  public int level() {
    return level;
  }

  @Override
  public int creatorLevel() {
    return creatorLevel;
  }

  @Override
  public void raiseTo(int next) {
    level = Math.max(level, next);
  }
}
