import module java.base;

import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooKeeper;

/** The time from one write until 1,000 sessions have its event. Arguments: the servers of Flotilla, and those of ZooKeeper. */
final class FanOut {
  private static final int SESSIONS = 1_000;
  private static final int WRITES_PER_ROUND = 21;
  private static final String PATH = "/fan-out";

  private final List<ZooKeeper> sessions;
  private final Semaphore events = new Semaphore(0);

  private FanOut(String servers) throws Exception {
    sessions = ZooKeeperSessions.spread(servers, SESSIONS);
    ZooKeeperSessions.ensure(sessions.getFirst(), PATH);
    for (ZooKeeper session : sessions) {
      session.sync(PATH, (_, _, _) -> {}, null);
      session.addWatch(PATH, event -> events.release(event.getType() == EventType.NodeDataChanged ? 1 : 0), AddWatchMode.PERSISTENT);
    }
  }

  static void main(String[] args) throws Exception {
    FanOut ours = new FanOut(args[0]);
    FanOut theirs = new FanOut(args[1]);
    Pairs.compare("µs from one write until 1,000 sessions have its event", 3, ours::medianMicros, theirs::medianMicros);
    ZooKeeperSessions.closeAll(ours.sessions);
    ZooKeeperSessions.closeAll(theirs.sessions);
  }

  private double medianMicros() throws Exception {
    List<Double> micros = new ArrayList<>();
    for (int i = 0; i < WRITES_PER_ROUND; i++) {
      long startNanos = System.nanoTime();
      sessions.get(i).setData(PATH, ZooKeeperSessions.VALUE, ZooKeeperSessions.ANY_VERSION);
      if (!events.tryAcquire(SESSIONS, 1, TimeUnit.MINUTES)) {
        throw new TimeoutException("only %d sessions got the event".formatted(events.availablePermits()));
      }
      micros.add((System.nanoTime() - startNanos) / 1e3);
    }
    return Pairs.median(micros.stream());
  }
}
