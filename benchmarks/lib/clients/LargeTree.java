import module java.base;

import org.apache.jute.Record;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.*;

/** One row of the benchmark large, for ZooKeeper's tree. Arguments: the row, the number of znodes, and the ports with the leader's first. */
final class LargeTree {
  private static final int DATA_BYTES = 100, ZNODES_PER_MULTI = 200, CHILDREN = 100_000, MULTIS_IN_FLIGHT = 4, REQUESTS_IN_FLIGHT = 64;
  private static final int WRITES = 200_000, WATCHES = 200_000, LISTERS = 50, EPHEMERALS = 100_000;
  private static final int SESSION_MILLIS = 40_000, ANY_VERSION = -1;

  private final Stopwatch stopwatch = new Stopwatch();
  private final SplittableRandom random = new SplittableRandom();
  private final int znodes;
  private final List<String> ports;
  private final BareZooKeeper session;

  private LargeTree(int znodes, List<String> ports) throws IOException {
    this.znodes = znodes;
    this.ports = ports;
    session = connect(0);
  }

  static void main(String[] args) throws Exception {
    LargeTree run = new LargeTree(Integer.parseInt(args[1]), List.of(args).subList(2, args.length));
    run.measure(args[0]);
    run.session.close();
  }

  private void measure(String row) throws Exception {
    switch (row) {
      case "create" -> stopwatch.time(() -> ZoneRow.expect("the znodes", znodes, fill(0, znodes)));
      case "fill" -> System.out.println(fill(znodes, Integer.MAX_VALUE));
      case "set" -> stopwatch.time(() -> askAll(WRITES, OpCode.setData, _ -> setData(random.nextInt(znodes))));
      case "watch" -> stopwatch.time(() -> askAll(WATCHES, OpCode.exists, number -> new ExistsRequest(path(number % znodes), true)));
      case "children" -> stopwatch.timeMedian(20, () -> list(List.of(session)));
      case "listers" -> listTogether();
      case "session-end" -> endSession();
      case "read" -> askAll(1, OpCode.exists, _ -> new ExistsRequest(path(znodes - 1), false));
      case "write" -> askAll(1, OpCode.setData, _ -> setData(znodes - 1));
      default -> throw new IllegalArgumentException(row + ": unknown row");
    }
  }

  /** Returns the number of znodes when it has reached the end, or at the first refusal. */
  private int fill(int from, int to) throws IOException {
    int count = from;
    for (boolean isWhole = true; isWhole && count < to; ) {
      String parent = parent(count);
      session.send(OpCode.create, new CreateRequest(parent, new byte[0], Ids.OPEN_ACL_UNSAFE, 0));
      int created = session.readReply().getInt() == 0 ? createChildren(session, parent, CHILDREN, CreateMode.PERSISTENT) : 0;
      count += created;
      isWhole = created == CHILDREN;
    }
    return count;
  }

  /** Returns how many the servers have accepted. */
  private static int createChildren(BareZooKeeper owner, String parent, int count, CreateMode mode) throws IOException {
    int created = 0;
    int open = 0;
    for (int sent = 0; sent < count || open > 0; ) {
      if (sent < count && open < MULTIS_IN_FLIGHT) {
        owner.send(OpCode.multi, new MultiOperationRecord(IntStream.range(sent, sent + ZNODES_PER_MULTI)
            .mapToObj(child -> Op.create(childOf(parent, child), ZoneRow.randomBytes(DATA_BYTES), Ids.OPEN_ACL_UNSAFE, mode)).toList()));
        sent += ZNODES_PER_MULTI;
        open++;
      } else {
        ByteBuffer reply = owner.readReply();
        // The results of a failed multi have the type of an error.
        created += reply.getInt() == 0 && reply.getInt() != OpCode.error ? ZNODES_PER_MULTI : 0;
        open--;
      }
    }
    return created;
  }

  private void list(List<BareZooKeeper> sessions) throws IOException {
    for (BareZooKeeper lister : sessions) {
      lister.send(OpCode.getChildren, new GetChildrenRequest(parent(0), false));
      lister.flush();
    }
    for (BareZooKeeper lister : sessions) {
      ZoneRow.expect("the children", CHILDREN, succeeded(lister).getInt());
    }
  }

  /** As the members of a group do when one of them has joined. */
  private void listTogether() throws Exception {
    List<BareZooKeeper> listers = new ArrayList<>();
    while (listers.size() < LISTERS) {
      listers.add(connect(listers.size()));
    }
    stopwatch.timeMedian(3, () -> {
      askAll(1, OpCode.create, _ -> new CreateRequest(parent(0) + "/x", new byte[0], Ids.OPEN_ACL_UNSAFE, 0));
      askAll(1, OpCode.delete, _ -> new DeleteRequest(parent(0) + "/x", ANY_VERSION));
      for (BareZooKeeper lister : listers) {
        lister.send(OpCode.sync, new SyncRequest("/"));
        succeeded(lister);
      }
      list(listers);
    });
    for (BareZooKeeper lister : listers) {
      lister.close();
    }
  }

  /** Until a recursive watch at another server has had each deletion. */
  private void endSession() throws Exception {
    String parent = "/members-" + random.nextInt(Integer.MAX_VALUE);
    askAll(1, OpCode.create, _ -> new CreateRequest(parent, new byte[0], Ids.OPEN_ACL_UNSAFE, 0));
    BareZooKeeper owner = connect(0);
    ZoneRow.expect("the ephemerals", EPHEMERALS, createChildren(owner, parent, EPHEMERALS, CreateMode.EPHEMERAL));
    BareZooKeeper watcher = connect(1);
    watcher.send(OpCode.sync, new SyncRequest(parent));
    succeeded(watcher);
    watcher.send(OpCode.addWatch, new AddWatchRequest(parent, AddWatchMode.PERSISTENT_RECURSIVE.getMode()));
    succeeded(watcher);
    stopwatch.time(() -> {
      owner.close();
      watcher.awaitEvents(EPHEMERALS);
    });
    watcher.close();
  }

  private void askAll(int count, int opcode, IntFunction<Record> requestOf) throws IOException {
    for (int sent = 0, answered = 0; answered < count; ) {
      if (sent < count && sent - answered < REQUESTS_IN_FLIGHT) {
        session.send(opcode, requestOf.apply(sent++));
      } else {
        succeeded(session);
        answered++;
      }
    }
  }

  private static ByteBuffer succeeded(BareZooKeeper asker) throws IOException {
    ByteBuffer reply = asker.readReply();
    ZoneRow.expect("the result", Code.OK, Code.get(reply.getInt()));
    return reply;
  }

  private BareZooKeeper connect(int server) throws IOException {
    return new BareZooKeeper(Stopwatch.connect(ports.get(server % ports.size())), SESSION_MILLIS);
  }

  private static Record setData(int number) {
    return new SetDataRequest(path(number), ZoneRow.randomBytes(DATA_BYTES), ANY_VERSION);
  }

  private static String path(int number) {
    return childOf(parent(number), number % CHILDREN);
  }

  private static String parent(int number) {
    return "/application-" + number / CHILDREN;
  }

  /** With longer names, the list of all children would exceed the 1 MiB that clients accept. */
  private static String childOf(String parent, int child) {
    return parent + "/" + (CHILDREN + child);
  }
}
