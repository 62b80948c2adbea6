package io.flotilla.scenarios.zookeeper.curator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;

/** An {@code InterProcessMutex} never has two holders. */
final class Mutex {
  private final AtomicInteger holders = new AtomicInteger();

  Workers.Step contender(CuratorFramework curator) {
    InterProcessMutex mutex = new InterProcessMutex(curator, "/mutex");
    return () -> {
      mutex.acquire();
      assertThat(holders.incrementAndGet()).as("holders of the mutex").isOne();
      // This write waits during an election, so the mutex is then held for long.
      curator.setData().forPath("/mutex");
      holders.decrementAndGet();
      mutex.release();
      return true;
    };
  }
}
