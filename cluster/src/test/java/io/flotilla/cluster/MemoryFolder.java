package io.flotilla.cluster;

import io.flotilla.persistence.FolderLevel;

/** The level of a data folder that never fails. */
public final class MemoryFolder implements FolderLevel {
  private volatile int level = 1;

  @Override
  public int level() {
    return level;
  }

  @Override
  public int creatorLevel() {
    return 1;
  }

  @Override
  public void raiseTo(int next) {
    level = next;
  }
}
