package io.flotilla.scenarios.zookeeper.comparison;

import io.flotilla.scenarios.cluster.Await;
import java.net.InetSocketAddress;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.ExistsRequest;

/** One side of the comparison. */
record Server(List<InetSocketAddress> addresses, Sweeper sweeper) {
  static final String SASL_USER = "carol";
  static final String SASL_PASSWORD = "carols-secret";

  /** Lets the server end its containers and TTL znodes, if it does not do that on its own. */
  interface Sweeper {
    void sweep() throws InterruptedException;
  }

  /** Spreads connections over the nodes. */
  InetSocketAddress address(int number) {
    return addresses.get(number % addresses.size());
  }

  /** Polls with a session of its own, so that the number of attempts shows in no transcript. */
  void awaitEnd(String path) throws Exception {
    Transcript ignored = new Transcript();
    try (RawDriver driver = new RawDriver(this, ignored)) {
      driver.open(0);
      Await.until("the end of " + path, () -> {
        sweeper.sweep();
        driver.send(0, List.of(Call.of(OpCode.exists, new ExistsRequest(path, false))));
        return ignored.lines().getLast().facts()
            .contains(Coverage.answer(OpCode.exists, KeeperException.Code.NONODE.intValue()));
      });
      driver.end(0);
    }
  }
}
