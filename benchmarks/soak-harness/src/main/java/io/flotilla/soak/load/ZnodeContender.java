package io.flotilla.soak.load;

import io.flotilla.soak.check.LockHolders;
import io.flotilla.soak.check.Rule;
import io.flotilla.soak.host.Time;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Competes for a lock that is an ephemeral znode. It releases the lock by a delete, and sometimes by the end of its session. */
final class ZnodeContender implements Contender {
  private static final String LOCK = "/lock";
  /** Well below the session's timeout. */
  private static final Duration TRUST = Duration.ofSeconds(4);
  private static final int RELEASES_PER_SESSION = 16;

  private final Route route;
  private final LockHolders holders;
  private final Rule watchRule;
  private ZnodeStore store;
  private long releases;

  ZnodeContender(Route route, LockHolders holders, Rule watchRule) {
    this.route = route;
    this.holders = holders;
    this.watchRule = watchRule;
    store = ZnodeStore.connect(route);
  }

  /** It uses one session throughout. Curator would continue in a new one, and could delete the lock of another holder. */
  @Override
  public void compete() throws Exception {
    ZooKeeper session = store.client().getZookeeperClient().getZooKeeper();
    long beganNanos = Time.nowNanos();
    Stat created = new Stat();
    try {
      session.create(LOCK, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL, created);
    } catch (KeeperException.NodeExistsException _) {
      awaitRelease(session);
      return;
    }
    Contender.hold(holders, created.getCzxid(), beganNanos + TRUST.toNanos());
    if (++releases % RELEASES_PER_SESSION == 0) {
      store.close();
      store = ZnodeStore.connect(route);
    } else {
      session.delete(LOCK, -1);
    }
  }

  private void awaitRelease(ZooKeeper session) throws KeeperException, InterruptedException, TimeoutException {
    BlockingQueue<WatchedEvent> events = new LinkedBlockingQueue<>();
    Stat held = new Stat();
    try {
      session.getData(LOCK, events::add, held);
    } catch (KeeperException.NoNodeException _) {
      return;
    }
    if (held.getEphemeralOwner() == session.getSessionId()) {
      session.delete(LOCK, -1); // An earlier create or delete had an unknown outcome.
    }
    WatchedEvent event = events.poll(WAIT.toMillis(), TimeUnit.MILLISECONDS);
    if (event == null) {
      Stat later = session.exists(LOCK, false);
      if (later != null && later.getCzxid() == held.getCzxid()) {
        throw new TimeoutException("the lock did not become free");
      }
      event = events.poll(WAIT.toMillis(), TimeUnit.MILLISECONDS); // It has come before that answer, but on another thread.
    }
    // A change of the connection's state is an event too.
    watchRule.check(event != null, () -> "at %s, the znode of zxid %d has gone without an event".formatted(route.name(), held.getCzxid()));
  }

  @Override
  public void close() {
    store.close();
  }
}
