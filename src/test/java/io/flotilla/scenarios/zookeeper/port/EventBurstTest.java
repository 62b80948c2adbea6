package io.flotilla.scenarios.zookeeper.port;

import static org.apache.zookeeper.CreateMode.EPHEMERAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.zookeeper.ZooKeeperCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The events of sessions that expire together exceed the tree's usual history, and all that a node holds for a connection. */
@Tag("slow")
@Tag("zookeeper")
class EventBurstTest {
  private static final int SESSIONS = 100;
  private static final int ZNODES_PER_SESSION = 800;
  private static final int TIMEOUT_MILLIS = 10_000;

  @Test
  void aClientThatReadsGetsEachEvent(@TempDir Path folder) throws Exception {
    try (OneNode node = new OneNode(folder)) {
      Set<String> deleted = ConcurrentHashMap.newKeySet();
      AtomicBoolean wasDisconnected = new AtomicBoolean();
      ZooKeeper watcher = ZooKeeperCluster.connect(node.cluster().connectionString(), event -> {
        wasDisconnected.compareAndSet(false, event.getState() == KeeperState.Disconnected);
        if (event.getType() == EventType.NodeDeleted) {
          deleted.add(event.getPath());
        }
      });
      watcher.create("/app", null, OPEN_ACL_UNSAFE, PERSISTENT);
      List<ZooKeeper> owners = new ArrayList<>();
      for (int session = 0; session < SESSIONS; session++) {
        owners.add(new ZooKeeper(node.cluster().connectionString(), TIMEOUT_MILLIS, _ -> {}));
        owners.getLast().multi(IntStream.range(session * ZNODES_PER_SESSION, (session + 1) * ZNODES_PER_SESSION)
            .mapToObj(number -> Op.create("/app/%095d".formatted(number), null, OPEN_ACL_UNSAFE, EPHEMERAL)).toList());
      }
      watcher.addWatch("/app", AddWatchMode.PERSISTENT_RECURSIVE);

      // Each session is renewed once more, and then its client stops without a word.
      owners.forEach(owner -> owner.sync("/", (_, _, _) -> owner.getTestable().injectSessionExpiration(), null));

      Await.until("all events or a disconnect", () -> {
        watcher.exists("/app", false, (_, _, _, _) -> {}, null); // The events also meet reads in progress.
        return wasDisconnected.get() || deleted.size() == SESSIONS * ZNODES_PER_SESSION;
      });
      assertThat(deleted.size()).isEqualTo(SESSIONS * ZNODES_PER_SESSION);
      assertThat(wasDisconnected).isFalse();
      watcher.close();
    }
  }
}
