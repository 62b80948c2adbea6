package io.flotilla.client.internal.cache;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/**
 * What a near-cache asks the cluster about its prefix. Each call blocks, and throws if it gets no answer.
 *
 * @param <V> the result of a read, also for an absent key
 */
public interface CacheServer<V> {
  /** The result of a read, with the memory that it takes. */
  record Fill<V>(V value, long sizeBytes, boolean isCacheable) {}

  /** Begins or renews the hold, and returns its TTL. Empty if not all keys are held. */
  Optional<Duration> take(UUID hold);

  /** Returns true as soon as a writer waits for the hold, or false after the limit. */
  boolean awaitWanted(UUID hold, Duration limit);

  void release(UUID hold);

  /** A linearizable read. */
  V read(String key);

  /** A linearizable read that also says whether the result may be kept. */
  Fill<V> fill(String key);
}
