package io.flotilla.scenarios.zookeeper.comparison;

import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetACLRequest;
import org.apache.zookeeper.proto.GetChildren2Request;
import org.apache.zookeeper.proto.GetDataRequest;

/** The steps of one seed. Only one session sends at a time, so both servers see the calls in the same order. */
abstract class RandomScript<D extends Driver> {
  static final int SESSIONS = 4;
  private static final int ROUNDS = 6;
  private static final int STEPS_PER_ROUND = 20;
  private static final int MAX_PIPELINED = 30;

  final Comparison<D> both;
  final RandomValues values;
  final RandomCalls calls;
  final String base;
  private final RealZooKeeper reference;

  RandomScript(Comparison<D> both, RealZooKeeper reference, String base, RandomValues values) {
    this.both = both;
    this.reference = reference;
    this.base = base;
    this.values = values;
    calls = new RandomCalls(values);
  }

  /** Gives a new connection its identities. */
  abstract void authenticate(int session) throws Exception;

  /** Sends the calls, and what the driver needs before them. */
  abstract void send(int session, List<Call> batch) throws Exception;

  /** Does something to a connection. */
  abstract void disturb(int round) throws Exception;

  final void run() throws Exception {
    for (int session = 0; session < SESSIONS; session++) {
      open(session);
    }
    both.send(0, Call.create(base, CreateMode.PERSISTENT),
        Call.create(base + "/" + RandomValues.ANCHOR, CreateMode.PERSISTENT));
    for (int round = 0; round < ROUNDS; round++) {
      for (int step = 0; step < STEPS_PER_ROUND; step++) {
        sendRandomCalls(values.below(SESSIONS));
      }
      disturb(round);
      if (round % 2 == 0) {
        letZnodeEnd(base + "/" + RandomValues.ANCHOR + "/ending" + round, round / 2);
      } else {
        replaceSession(values.below(SESSIONS));
      }
    }
    readWholeTree();
    for (int session = 0; session < SESSIONS; session++) {
      end(session, session + 1);
    }
  }

  private void open(int session) throws Exception {
    both.take(driver -> driver.open(session));
    authenticate(session);
  }

  /** Session 0 has only its address, and session 2 has two digests. */
  final void sendDigests(int session) throws Exception {
    for (int i = 0; i < session % 3; i++) {
      both.send(session, Call.auth("digest", RandomValues.CREDENTIALS.get(i)));
    }
  }

  /** One call, or many without a pause. See {@link Difference#PIPELINED_SET_ACL}. */
  final void sendRandomCalls(int session) throws Exception {
    values.lookAtTree();
    int count = values.percent(70) ? 1 : 2 + values.below(MAX_PIPELINED);
    List<Call> batch = new ArrayList<>();
    do {
      batch.add(calls.next());
    } while (batch.size() < count && batch.getLast().opcode() != OpCode.setACL);
    send(session, batch);
  }

  /** The other sessions go on while this one is away. */
  final void goOnWithout(int absent) throws Exception {
    for (int step = 0; step < STEPS_PER_ROUND; step++) {
      sendRandomCalls((absent + 1 + values.below(SESSIONS - 1)) % SESSIONS);
    }
  }

  /**
   * A container and a TTL znode end after their last child. Another TTL znode never has one. See
   * {@link Difference#SCHEDULE_OF_ENDS}.
   */
  private void letZnodeEnd(String path, int kind) throws Exception {
    String child = path + "/child";
    both.send(1, Call.of(OpCode.exists, new ExistsRequest(path, true)), calls.addWatch(path));
    if (kind == 0) {
      both.send(0, Call.createWithTtl(path, 1 + values.below(50)));
    } else {
      Call parent = kind == 1 ? Call.createWithTtl(path, 1) : Call.create(path, CreateMode.CONTAINER);
      both.send(0, Call.multi(OpCode.multi, List.of(parent, Call.create(child, CreateMode.PERSISTENT))));
      both.send(2, calls.watchingRead(path, true), calls.watchingRead(child, true));
      both.send(0, Call.delete(child));
    }
    both.awaitEnd(path);
    both.send(1, Call.of(OpCode.getChildren2, new GetChildren2Request(base + "/" + RandomValues.ANCHOR, true)));
  }

  private void replaceSession(int session) throws Exception {
    end(session, 0);
    open(session);
  }

  /** The sessions from {@code firstOpen} on are open. They collect the events of this step apart from all others. */
  private void end(int session, int firstOpen) throws Exception {
    for (int other = Math.min(session, firstOpen); other < SESSIONS; other++) {
      both.send(other, Call.SYNC);
    }
    both.takeInAnyOrder(driver -> {
      driver.end(session);
      for (int other = firstOpen; other < SESSIONS; other++) {
        if (other != session) {
          driver.send(other, List.of(Call.SYNC));
        }
      }
    });
  }

  private void readWholeTree() throws Exception {
    List<Call> reads = new ArrayList<>();
    for (String path : reference.descendants(base)) {
      reads.add(Call.of(OpCode.getData, new GetDataRequest(path, false)));
      reads.add(Call.of(OpCode.getACL, new GetACLRequest(path)));
    }
    send(2, reads);
  }
}
