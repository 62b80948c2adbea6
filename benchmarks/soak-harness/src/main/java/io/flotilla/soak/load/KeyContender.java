package io.flotilla.soak.load;

import io.flotilla.client.Flotilla;
import io.flotilla.client.Lock;
import io.flotilla.soak.check.LockHolders;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/** Competes for a lock of the key-value store. */
record KeyContender(Flotilla client, LockHolders holders) implements Contender {
  static final String LOCK = "lock";
  private static final Duration TTL = Duration.ofSeconds(3);

  @Override
  public void compete() throws InterruptedException, TimeoutException {
    try (Lock lock = client.tryLock(LOCK, TTL, WAIT).orElseThrow(() -> new TimeoutException("the lock did not become free"))) {
      Contender.hold(holders, lock.token(), lock::isHeld);
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
