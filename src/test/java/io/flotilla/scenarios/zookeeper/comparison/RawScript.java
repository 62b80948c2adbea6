package io.flotilla.scenarios.zookeeper.comparison;

import io.flotilla.scenarios.zookeeper.comparison.RawDriver.Greeting;
import io.flotilla.zookeeper.wire.Request;
import io.flotilla.zookeeper.wire.RequestParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.CheckVersionRequest;

/** A seed for raw frames. In each round, a connection ends in another way, and its session comes back. */
final class RawScript extends RandomScript<RawDriver> {
  private static final int SESSION_WITH_SASL = 3;
  /** See {@link Difference#INTERNAL_OPCODES}. */
  private static final List<Integer> UNKNOWN_OPCODES = List.of(0, -1, 10, 23, 99, 108, Integer.MAX_VALUE);

  RawScript(Comparison<RawDriver> both, RealZooKeeper reference, String base, int seed) {
    super(both, reference, base, new RandomValues(new Random(seed), reference, base, RandomValues.Input.ANY));
  }

  @Override
  void authenticate(int session) throws Exception {
    sendDigests(session);
    if (session == SESSION_WITH_SASL) {
      both.take(driver -> driver.sasl(session, Server.SASL_PASSWORD));
    }
    if (values.percent(30)) {
      both.send(session, Call.auth(values.oneOf(List.of("ip", "digest")), values.oneOf(RandomValues.CREDENTIALS)));
    }
  }

  /** See {@link Difference#OWN_ANSWERS_DO_NOT_WAIT}. */
  @Override
  void send(int session, List<Call> batch) throws Exception {
    List<Call> sent = new ArrayList<>(batch);
    if (values.percent(5)) {
      sent.addFirst(calls.setWatches());
    } else if (RequestParser.parse(batch.getFirst().opcode(), batch.getFirst().body()) instanceof Request.Local) {
      sent.addFirst(Call.SYNC);
    }
    both.take(driver -> driver.send(session, sent));
    if (values.percent(3)) {
      both.send(session, Call.of(OpCode.ping));
    }
  }

  @Override
  void disturb(int round) throws Exception {
    int session = values.below(SESSIONS - 1);
    both.send(session, Call.SYNC);
    loseConnection(session, round);
    goOnWithout(session);
    both.take(driver -> driver.reconnect(session));
    authenticate(session);
    values.lookAtTree();
    both.send(session, calls.setWatches(), calls.setWatches());
  }

  private void loseConnection(int session, int round) throws Exception {
    switch (round) {
      case 0 -> both.send(session, Call.of(values.oneOf(UNKNOWN_OPCODES)));
      case 1 -> both.send(session, Call.of(OpCode.check, new CheckVersionRequest(base, -1)));
      case 2 -> both.send(session, Call.auth(values.oneOf(List.of("world", "auth", "sasl", "x509", "super", "")), "a:b"));
      case 3 -> both.take(driver -> driver.sasl(session, "wrong"));
      default -> {
        byte[] password = values.data();
        both.take(driver -> driver.disconnect(session));
        both.take(driver -> driver.connect(session,
            new Greeting(Driver.TIMEOUT_MILLIS, round % 2 == 0, sent -> sent.setPasswd(password))));
      }
    }
    both.take(driver -> driver.awaitClose(session));
  }
}
