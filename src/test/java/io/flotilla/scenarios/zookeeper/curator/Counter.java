package io.flotilla.scenarios.zookeeper.curator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.KeeperException;

/**
 * A {@code DistributedAtomicLong} loses no increment, and applies none twice. It counts by {@code compareAndSet}, so that an
 * attempt with an unknown outcome can explain only one value.
 */
final class Counter {
  private static final String PATH = "/counter";

  private final Queue<Long> acknowledged = new ConcurrentLinkedQueue<>();
  private final Set<Long> unknown = ConcurrentHashMap.newKeySet();
  private final CuratorFramework reader;

  Counter(CuratorFramework reader) throws Exception {
    this.reader = reader;
    assertThat(at(reader).initialize(0L)).isTrue();
  }

  private static DistributedAtomicLong at(CuratorFramework curator) {
    return new DistributedAtomicLong(curator, PATH, new RetryNTimes(0, 0));
  }

  /** This client must not retry. Otherwise Curator would report an applied write as a lost race after a reconnect. */
  Workers.Step incrementer(CuratorFramework withoutRetries) {
    DistributedAtomicLong counter = at(withoutRetries);
    return () -> {
      long next = at(reader).get().postValue() + 1;
      try {
        return counter.compareAndSet(next - 1, next).succeeded() && acknowledged.add(next);
      } catch (KeeperException.ConnectionLossException _) {
        unknown.add(next);
        return false;
      }
    };
  }

  /** Call it when the incrementers have ended. */
  void check() throws Exception {
    long last = at(reader).get().postValue();
    assertThat(acknowledged).doesNotHaveDuplicates().allMatch(value -> value <= last, "is at most " + last);
    Set<Long> known = Set.copyOf(acknowledged);
    assertThat(LongStream.rangeClosed(1, last).filter(value -> !known.contains(value)))
        .as("values without an acknowledgement").isSubsetOf(unknown);
    assertThat(reader.checkExists().forPath(PATH).getVersion()).as("applied writes").isEqualTo(last);
  }
}
