package io.flotilla.spring;

import io.flotilla.client.Lock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The locks that the threads of a registry have taken and not yet unlocked. Each method is about the current thread. */
final class ThreadLocks {
  /** {@code count} is the number of unlocks that the thread owes. */
  record Hold(Lock lock, long count) {}

  /** The name is not enough, because another thread may take a lost lock before its former holder unlocks it. */
  private record Key(String name, Thread thread) {}

  private final Map<Key, Hold> holds = new ConcurrentHashMap<>();

  Optional<Hold> of(String name) {
    return Optional.ofNullable(holds.get(key(name)));
  }

  void set(Lock lock, long count) {
    if (count == 0) {
      holds.remove(key(lock.name()));
    } else {
      holds.put(key(lock.name()), new Hold(lock, count));
    }
  }

  private static Key key(String name) {
    return new Key(name, Thread.currentThread());
  }
}
