import java.util.Arrays;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** For the move of a subtree, with ZooKeeper's Java client. Arguments: print, fill or write; the ensemble; and a path. */
final class TreeChecks {
  private static final int SESSION_MILLIS = 20_000, PAUSE_MILLIS = 20;
  private static final int BALLAST_ZNODES = 10_000, BALLAST_BYTES = 4_000, ZNODES_PER_MULTI = 100;

  private TreeChecks() {}

  static void main(String[] args) throws Exception {
    ZooKeeper client = new ZooKeeper(args[1], SESSION_MILLIS, _ -> {});
    try {
      switch (args[0]) {
        case "print" -> print(client, args[2]);
        case "fill" -> fill(client, args[2]);
        case "write" -> write(client, args[2]);
        default -> throw new IllegalArgumentException(args[0] + ": unknown command");
      }
    } finally {
      client.close();
    }
  }

  /** All that a client can read of the subtree. */
  private static void print(ZooKeeper client, String path) throws KeeperException, InterruptedException {
    Stat stat = new Stat();
    int dataHash = Arrays.hashCode(client.getData(path, false, stat));
    System.out.println("%s %d %s %s".formatted(path, dataHash, client.getACL(path, null), stat).replace("\n", ""));
    for (String name : new TreeSet<>(client.getChildren(path, false))) {
      print(client, path + "/" + name);
    }
  }

  /** So that an import lasts long enough to kill a node meanwhile. */
  private static void fill(ZooKeeper client, String path) throws KeeperException, InterruptedException {
    client.create(path, null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
    for (int first = 0; first < BALLAST_ZNODES; first += ZNODES_PER_MULTI) {
      client.multi(IntStream.range(first, first + ZNODES_PER_MULTI)
          .mapToObj(number -> Op.create(path + "/" + number, new byte[BALLAST_BYTES], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT)).toList());
    }
  }

  /** Until the first error. A write that is lost or repeated gives the next one a wrong version. */
  private static void write(ZooKeeper client, String path) throws KeeperException, InterruptedException {
    client.create(path, null, Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL);
    long longestMillis = -1;
    for (int version = 0; ; version++) {
      long beganMillis = System.currentTimeMillis();
      client.setData(path, null, version);
      long millis = System.currentTimeMillis() - beganMillis;
      if (millis > longestMillis) {
        longestMillis = millis;
        System.out.println("its longest write took " + millis + " ms");
      }
      Thread.sleep(PAUSE_MILLIS);
    }
  }
}
