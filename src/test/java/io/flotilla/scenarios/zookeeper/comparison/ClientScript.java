package io.flotilla.scenarios.zookeeper.comparison;

import io.flotilla.scenarios.zookeeper.comparison.RandomValues.Input;
import java.util.List;
import java.util.Random;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetChildrenRequest;

/** A seed for ZooKeeper's Java client. With an even seed, a client also reconnects and sets its watches again. */
final class ClientScript extends RandomScript<ClientDriver> {
  /** The client waits up to a second before it reconnects, so this happens in one round only. */
  private static final int ROUND_WITH_RECONNECT = 3;

  private final boolean reconnects;

  ClientScript(Comparison<ClientDriver> both, RealZooKeeper reference, String base, int seed) {
    super(both, reference, base,
        new RandomValues(new Random(seed), reference, base, seed % 2 == 0 ? Input.READABLE : Input.VALID));
    reconnects = seed % 2 == 0;
  }

  @Override
  void authenticate(int session) throws Exception {
    sendDigests(session);
  }

  @Override
  void send(int session, List<Call> batch) throws Exception {
    both.take(driver -> driver.send(session, batch));
  }

  @Override
  void disturb(int round) throws Exception {
    if (!reconnects || round != ROUND_WITH_RECONNECT) {
      return;
    }
    int session = values.below(SESSIONS);
    String changed = base + "/" + RandomValues.ANCHOR + "/changed";
    String deleted = changed + "/deleted";
    String created = changed + "/created";
    both.send(session, Call.create(changed, CreateMode.PERSISTENT), Call.create(deleted, CreateMode.PERSISTENT),
        watch(changed), watch(deleted), watch(created), Call.of(OpCode.getChildren, new GetChildrenRequest(changed, true)));
    both.take(driver -> driver.disconnect(session));
    both.send((session + 1) % SESSIONS, Call.setData(changed), Call.delete(deleted),
        Call.create(created, CreateMode.PERSISTENT));
    goOnWithout(session);
    both.take(driver -> driver.reconnect(session));
    both.send(session, Call.SYNC);
  }

  private static Call watch(String path) {
    return Call.of(OpCode.exists, new ExistsRequest(path, true));
  }
}
