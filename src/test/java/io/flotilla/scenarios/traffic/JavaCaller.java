package io.flotilla.scenarios.traffic;

import io.flotilla.kv.KvClient;
import io.flotilla.kv.client.KvClients;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.simulation.kv.KvCalls;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Operation;
import io.flotilla.simulation.linearizability.Outcome;
import java.util.ArrayList;
import java.util.List;

/** One caller of the Java client. It runs in the JVM of the test, which is not part of the cluster. */
public final class JavaCaller implements AutoCloseable {
  private final KvClient client;
  private final List<Operation> seen = new ArrayList<>();

  /** Connects to these nodes, given as host and port of their actor systems. */
  public JavaCaller(LocalCluster cluster) {
    client = KvClients.connect(cluster.contacts(), cluster.clientConfig());
  }

  /** Makes one call, waits for its outcome and records it. */
  public Outcome call(String key, Call call) {
    long invoked = System.nanoTime();
    Outcome outcome = KvCalls.outcome(client.execute(KvCalls.request(key, call)).toCompletableFuture().join());
    seen.add(new Operation(0, key, call, outcome, invoked, System.nanoTime()));
    return outcome;
  }

  /** Checks that all recorded calls are linearizable. */
  public void verify() {
    Histories.assertLinearizable(seen);
  }

  @Override
  public void close() {
    client.close();
  }
}
