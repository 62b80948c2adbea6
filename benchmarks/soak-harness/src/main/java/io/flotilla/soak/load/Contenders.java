package io.flotilla.soak.load;

import io.flotilla.client.Flotilla;
import io.flotilla.client.Lock;
import io.flotilla.soak.check.LockHolders;
import io.flotilla.soak.check.Rule;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/** Clients that compete for one lock. It is almost always held, so each fault hits a holder. */
final class Contenders implements AutoCloseable {
  static final String LOCK = "lock";
  private static final Duration TTL = Duration.ofSeconds(3);
  private static final Duration WAIT = Duration.ofSeconds(5);
  private static final long MOST_HOLD_MILLIS = 500;

  private final LockHolders holders = new LockHolders();
  private final List<Route> routes;
  private final List<Flotilla> clients;

  Contenders(List<Route> routes) {
    this.routes = routes;
    clients = routes.stream().map(Route::thinClient).toList();
  }

  Rule rule() {
    return holders.rule();
  }

  List<Worker> workers() {
    return IntStream.range(0, routes.size()).mapToObj(index -> new Worker(Service.LOCKS, "contender", routes.get(index), 1,
        Duration.ofMillis(400), _ -> holdLock(clients.get(index)))).toList();
  }

  @Override
  public void close() {
    clients.forEach(Flotilla::close);
  }

  private void holdLock(Flotilla client) throws InterruptedException, TimeoutException {
    try (Lock lock = client.tryLock(LOCK, TTL, WAIT).orElseThrow(() -> new TimeoutException("the lock did not become free"))) {
      holders.onAcquired(lock.token(), lock::isHeld);
      Thread.sleep(ThreadLocalRandom.current().nextLong(MOST_HOLD_MILLIS));
    }
  }
}
