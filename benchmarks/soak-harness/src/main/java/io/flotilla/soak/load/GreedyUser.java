package io.flotilla.soak.load;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.flotilla.client.Flotilla;
import io.flotilla.client.Scan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/** Floods one node in bursts, as another user. A steady flood would take the cores that restarting nodes need. */
final class GreedyUser implements AutoCloseable {
  private static final int SMALL_PUTS = 100;
  private static final int SMALL_BYTES = 256;
  private static final int LARGE_PUTS = 16;
  private static final int LARGE_BYTES = 100_000;
  private static final int SCANS = 4;
  private static final Duration PAUSE = Duration.ofSeconds(20);
  private static final Duration BURST_LIMIT = Duration.ofSeconds(20);

  private final Route route;
  private final Flotilla thinClient;
  private final Client etcd;

  GreedyUser(Route route) throws SSLException {
    this.route = route;
    String token = route.credentials().greedyToken();
    thinClient = route.thinClient(token);
    // A token takes precedence over the certificate.
    etcd = EtcdStore.clientBuilder(route).header("token", token).build();
  }

  Worker worker() {
    return new Worker(Service.ETCD, "greedy user", route, 1, PAUSE, _ -> burst());
  }

  @Override
  public void close() {
    thinClient.close();
    etcd.close();
  }

  private void burst() throws Exception {
    // While the node cannot write, this fails. Otherwise each retry would send a whole burst.
    EtcdStore.await(put("first", SMALL_BYTES));
    List<CompletableFuture<?>> calls = new ArrayList<>();
    for (int number = 0; number < LARGE_PUTS; number++) {
      calls.add(put("large/" + number, LARGE_BYTES));
    }
    for (int number = 0; number < SMALL_PUTS; number++) {
      calls.add(put("small/" + number, SMALL_BYTES));
    }
    for (int number = 0; number < SCANS; number++) {
      calls.add(thinClient.async().scan(Scan.prefix(Ballast.PREFIX)));
    }
    // A flood may be refused.
    CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new)).exceptionally(_ -> null)
        .completeOnTimeout(null, BURST_LIMIT.toSeconds(), TimeUnit.SECONDS).get();
  }

  private CompletableFuture<?> put(String name, int bytes) {
    byte[] value = new byte[bytes];
    ThreadLocalRandom.current().nextBytes(value);
    return etcd.getKVClient().put(EtcdStore.bytes("greedy/" + name), ByteSequence.from(value));
  }
}
