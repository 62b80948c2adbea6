import module java.base;

import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Sessions of ZooKeeper's Java client. */
final class ZooKeeperSessions {
  static final byte[] VALUE = new byte[256];
  static final int ANY_VERSION = -1;

  private static final int TIMEOUT_MILLIS = 40_000;

  private ZooKeeperSessions() {}

  static ZooKeeper open(String servers) throws Exception {
    CountDownLatch connected = new CountDownLatch(1);
    ZooKeeper session = new ZooKeeper(servers, TIMEOUT_MILLIS, event -> {
      if (event.getState() == KeeperState.SyncConnected) {
        connected.countDown();
      }
    });
    if (!connected.await(1, TimeUnit.MINUTES)) {
      throw new TimeoutException("no connection to " + servers);
    }
    return session;
  }

  /** Opens sessions at each of the servers in turn. */
  static List<ZooKeeper> spread(String servers, int count) throws Exception {
    String[] addresses = servers.split(",");
    List<ZooKeeper> sessions = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      sessions.add(open(addresses[i % addresses.length]));
    }
    return sessions;
  }

  static void ensure(ZooKeeper session, String path) throws Exception {
    try {
      session.create(path, VALUE, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    } catch (KeeperException.NodeExistsException _) {
      // An earlier part of the benchmark has created it.
    }
  }

  /** The client pauses for a tenth of a second in each call, so they run side by side. */
  static void closeAll(List<ZooKeeper> sessions) {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      sessions.forEach(session -> threads.submit(() -> session.close(TIMEOUT_MILLIS)));
    }
  }
}
