package io.flotilla.simulation.kv;

import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.simulation.world.World;
import java.time.Duration;

/**
 * The lock of the course's lab 2. The key is empty or absent while the lock is free. Otherwise it contains the name of the holder. It is changed
 * only by a put with the version that was read. A caller that does not know the outcome of its put reads the key again. If it finds its own
 * name, it has the lock. If the lock is still free, it must put again, because the first put may still arrive. Both puts have the same version,
 * so at most one of them is applied.
 */
public final class VersionedLock {
  private static final Duration PAUSE = Duration.ofMillis(10);

  private final World world;
  private final KvSimulation.Client client;
  private final String key;
  private final String holder;

  /**
   * Creates one caller's handle of the lock.
   *
   * @param holder a name that no other caller uses
   */
  public VersionedLock(World world, KvSimulation.Client client, String key, String holder) {
    this.world = world;
    this.client = client;
    this.key = key;
    this.holder = holder;
  }

  /** Waits until this caller has the lock. */
  public void acquire() {
    while (!isHeldAfterTry()) {
      world.advance(PAUSE);
    }
  }

  private boolean isHeldAfterTry() {
    return switch (client.get(key)) {
      case Outcome.Found found when found.value().equals(holder) -> true;
      case Outcome.Found found when found.value().isEmpty() -> put(found.version(), holder);
      case Outcome.Absent _ -> put(0, holder);
      default -> false;
    };
  }

  private boolean put(long version, String value) {
    return client.call(key, new Call.Cas(version, value)) instanceof Outcome.Written;
  }

  /** Releases the lock, which this caller must hold. The lock is free when this method returns. */
  public void release() {
    while (isStillHeld()) {
      world.advance(PAUSE);
    }
  }

  private boolean isStillHeld() {
    return switch (client.get(key)) {
      case Outcome.Found found when found.value().equals(holder) -> !put(found.version(), "");
      case Outcome.Found _ -> false;
      default -> true;
    };
  }
}
