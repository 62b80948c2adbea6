package io.flotilla.scenarios.zookeeper.curator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.cache.ChildData;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.zookeeper.data.Stat;

/** A {@code CuratorCache} ends equal to the tree. A znode changes only once after its creation, so no later event hides a lost one. */
final class CachedTree {
  private static final String ROOT = "/cached";

  private final CuratorFramework writer;
  private final Lock writing = new ReentrantLock(true);
  private int number;

  CachedTree(CuratorFramework writer) throws Exception {
    this.writer = writer;
    writer.create().forPath(ROOT);
    writer.create().forPath(path(0));
  }

  private static String path(int number) {
    return ROOT + "/" + number;
  }

  CuratorCache cacheAt(CuratorFramework curator) {
    CuratorCache cache = CuratorCache.build(curator, ROOT);
    cache.start();
    return cache;
  }

  /** Each call is safe to repeat, because Curator repeats it after a reconnect. */
  boolean change() throws Exception {
    writing.lock();
    try {
      String previous = path(number++);
      writer.create().idempotent().forPath(path(number));
      if (number % 3 == 0) {
        writer.setData().forPath(previous, "changed".getBytes(UTF_8));
      } else {
        writer.delete().quietly().forPath(previous);
      }
      return true;
    } finally {
      writing.unlock();
    }
  }

  /** Compares paths, data and {@code Stat}. The changes pause meanwhile. */
  void awaitEqual(Collection<CuratorCache> caches) throws Exception {
    writing.lock();
    try {
      Set<ChildData> tree = read();
      assertThat(tree).hasSize(number / 3 + 1);
      for (CuratorCache cache : caches) {
        Await.until("a cache equals the tree", () -> tree.equals(childrenIn(cache)));
      }
    } finally {
      writing.unlock();
    }
  }

  private Set<ChildData> read() throws Exception {
    Set<ChildData> children = new HashSet<>();
    for (String name : writer.getChildren().forPath(ROOT)) {
      String path = ROOT + "/" + name;
      Stat stat = new Stat();
      children.add(new ChildData(path, stat, writer.getData().storingStatIn(stat).forPath(path)));
    }
    return children;
  }

  /** A recursive watch does not report that the root's {@code Stat} has changed. */
  private static Set<ChildData> childrenIn(CuratorCache cache) {
    return cache.stream().filter(znode -> !znode.getPath().equals(ROOT)).collect(Collectors.toSet());
  }
}
