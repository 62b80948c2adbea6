package io.flotilla.cluster.client;

import io.flotilla.cluster.MetaGroup;
import io.flotilla.codec.Level;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;

/** The level of a cluster, as far as a client in another JVM has learnt it. Thread-safe. */
public final class KnownLevel implements IntSupplier {
  private final LevelClient levels;
  private final AtomicBoolean isAsking = new AtomicBoolean();
  private volatile int level = Level.FIRST;

  public KnownLevel(GroupClient groups) {
    levels = new LevelClient(groups);
  }

  /** Below the level that a {@link ViewFollower} needs, it also asks again. The answer counts for later calls. */
  @Override
  public int getAsInt() {
    if (level < ViewProtocol.LEVEL_OF_CHANGES && !isAsking.getAndSet(true)) {
      var _ = levels.read(MetaGroup.ID).thenAccept(read -> read.ifPresent(known -> level = known))
          .whenComplete((_, _) -> isAsking.set(false));
    }
    return level;
  }
}
