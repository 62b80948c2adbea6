package io.flotilla.simulation.coordination;

import io.flotilla.kv.Change;
import io.flotilla.kv.coordination.Lease;
import io.flotilla.kv.watch.WatchEvent;
import io.flotilla.simulation.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A lock never has more holders than permits, its tokens rise, and a guarded write is applied only while its token holds the lock. */
public final class OneHolder {
  public static final String NAME = "OneHolder";

  private record GuardedWrite(long token, long revision) {}

  private final World world;
  private final int permits;
  private final Map<Long, Lease> believers = new HashMap<>();
  private final Set<Long> holders = new HashSet<>();
  private final Map<Long, Long> releasedAt = new HashMap<>();
  private final List<GuardedWrite> writes = new ArrayList<>();
  private long latestToken;

  public OneHolder(World world, int permits) {
    this.world = world;
    this.permits = permits;
  }

  /** A client was told that it holds the lock. It believes so while its lease is valid, until {@link #onReleasing}. */
  public void onTold(long token, Lease lease) {
    believers.values().removeIf(other -> !other.isValid());
    world.check(believers.put(token, lease) == null && believers.size() <= permits, NAME, "the tokens %s hold %d permits", believers.keySet(), permits);
  }

  public void onReleasing(long token) {
    believers.remove(token);
  }

  public void onEvent(WatchEvent event) {
    for (Change change : event.changes()) {
      if (change instanceof Change.Acquire acquire) {
        holders.add(acquire.token());
        world.check(acquire.token() > latestToken && holders.size() <= permits, NAME, "after token %d, the holders are %s", latestToken, holders);
        latestToken = acquire.token();
      } else if (change instanceof Change.Release release) {
        world.check(holders.remove(release.token()), NAME, "token %d is released, but the holders are %s", release.token(), holders);
        releasedAt.put(release.token(), event.revision());
      }
    }
    checkWrites();
  }

  public void onWritten(long token, long revision) {
    writes.add(new GuardedWrite(token, revision));
    checkWrites();
  }

  private void checkWrites() {
    writes.forEach(write -> world.check(write.revision < releasedAt.getOrDefault(write.token, Long.MAX_VALUE), NAME, "%s has an old token", write));
    writes.removeIf(write -> releasedAt.containsKey(write.token));
  }
}
