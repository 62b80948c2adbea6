package io.flotilla.scenarios.zookeeper.comparison;

import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;

import io.flotilla.scenarios.zookeeper.comparison.RawDriver.Greeting;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.SetWatches;
import org.apache.zookeeper.proto.SyncRequest;

/** Steps whose transcripts differ. If one no longer does, its difference must leave the list and the manual. */
final class DifferenceExamples {
  private static final Greeting WRONG_PASSWORD = Greeting.changed(sent -> sent.setPasswd(new byte[] {1}));

  static final List<Example> ALL = List.of(
      new Example(Difference.MISSED_EVENTS_NEED_READ, "NodeCreated state 3 /unreadable", "SET_WATCHES(", send(
          create("/unreadable", Perms.WRITE, "world", "anyone"),
          Call.of(OpCode.setWatches, new SetWatches(0, List.of(), List.of("/unreadable"), List.of())))),
      new Example(Difference.FLAGS_DECIDE, "owner 0", "owner session#1", send(
          Call.of(OpCode.createContainer,
              new CreateRequest("/flags", null, OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL.toFlag())))),
      new Example(Difference.NULL_FIELDS, "code 0", "code -5", send(Call.of(OpCode.sync, new SyncRequest(null)))),
      new Example(Difference.NULL_FIELDS, "code -5", "code -114", send(create("/null", Perms.ALL, "digest", null))),
      new Example(Difference.NULL_FIELDS, "code -8", "code -5", send(Call.setData(null))),
      new Example(Difference.ODD_NUMBER_IN_ADDRESS, "code 0", "code -114",
          send(create("/sign", Perms.ALL, "ip", "+1.2.3.4"))),
      new Example(Difference.ERRORS_HAVE_NO_BODY, "code -5 rest", "code -5",
          send(Call.multi(OpCode.multiRead, List.of(Call.delete("/missing"))))),
      new Example(Difference.INTERNAL_OPCODES, "code -5", "code -6", send(Call.of(OpCode.deleteContainer))),
      new Example(Difference.CUT_AUTHENTICATION, "closed", "code -5", send(Call.of(OpCode.auth))),
      new Example(Difference.WRONG_PASSWORD_HARMS_NO_CONNECTION, "closed", "code -101", driver -> {
        driver.share(0, 1);
        driver.connect(1, WRONG_PASSWORD);
        driver.send(0, List.of(Call.of(OpCode.exists, new ExistsRequest("/missing", false))));
      }),
      new Example(Difference.ZXID_FROM_THE_FUTURE, "closed", "timeout 0",
          driver -> driver.connect(1, Greeting.changed(sent -> sent.setLastZxidSeen(Long.MAX_VALUE)))));

  /** The step begins with session 0 open. The two texts occur in the transcript of their server. */
  record Example(Difference difference, String atZooKeeper, String atFlotilla, Comparison.Step<RawDriver> step) {
    String transcriptAt(Server server) throws Exception {
      Transcript transcript = new Transcript();
      try (RawDriver driver = new RawDriver(server, transcript)) {
        driver.open(0);
        step.take(driver);
      }
      return String.join("\n", transcript.mapped());
    }

    @Override
    public String toString() {
      return difference.name();
    }
  }

  private DifferenceExamples() {}

  private static Comparison.Step<RawDriver> send(Call... calls) {
    return driver -> driver.send(0, List.of(calls));
  }

  private static Call create(String path, int permissions, String scheme, String id) {
    return Call.of(OpCode.create, new CreateRequest(path, null, List.of(new ACL(permissions, new Id(scheme, id))), 0));
  }
}
