import module java.base;

import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** Writes without a pause, kills a server, and prints the longest gap in ms. Arguments: the other servers, and the id of the process. */
final class WriterGap {
  private static final Duration BEFORE_KILL = Duration.ofSeconds(2);
  private static final Duration AFTER_KILL = Duration.ofSeconds(3);
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final String PATH = "/gap";

  static void main(String[] args) throws Exception {
    try (ZooKeeper session = ZooKeeperSessions.open(args[0])) {
      ZooKeeperSessions.ensure(session, PATH);
      longestGapNanos(session, BEFORE_KILL);
      ProcessHandle.of(Long.parseLong(args[1])).orElseThrow().destroyForcibly();
      System.out.println(TimeUnit.NANOSECONDS.toMillis(longestGapNanos(session, AFTER_KILL)));
    }
  }

  /** Ends with the first successful write after the duration. */
  private static long longestGapNanos(ZooKeeper session, Duration duration) throws Exception {
    long startNanos = System.nanoTime();
    long lastNanos = startNanos;
    long longestNanos = 0;
    while (lastNanos - startNanos < duration.toNanos()) {
      try {
        session.setData(PATH, ZooKeeperSessions.VALUE, ZooKeeperSessions.ANY_VERSION);
        longestNanos = Math.max(longestNanos, System.nanoTime() - lastNanos);
        lastNanos = System.nanoTime();
      } catch (KeeperException.ConnectionLossException lost) {
        if (System.nanoTime() - lastNanos > LIMIT.toNanos()) {
          throw lost;
        }
      }
    }
    return longestNanos;
  }
}
