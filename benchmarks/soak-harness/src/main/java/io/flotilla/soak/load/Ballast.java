package io.flotilla.soak.load;

import io.flotilla.client.Batch;
import io.flotilla.client.Flotilla;
import io.flotilla.client.Operation;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/** Writes the same 8 MiB again and again. With them, the replicas spill their records, and snapshots and moves have something to copy. */
final class Ballast implements AutoCloseable {
  static final String PREFIX = "ballast/";
  private static final int KEYS = 2000;
  private static final int VALUE_BYTES = 4096;
  private static final int KEYS_IN_BATCH = 100;

  private final Route route;
  private final Flotilla client;

  Ballast(Route route) {
    this.route = route;
    client = route.thinClient();
  }

  static String key(int number) {
    return String.format(Locale.ROOT, "%s%04d", PREFIX, number);
  }

  void load() throws InterruptedException, TimeoutException {
    for (int first = 0; first < KEYS; first += KEYS_IN_BATCH) {
      Operation[] puts = IntStream.range(first, first + KEYS_IN_BATCH).mapToObj(Ballast::put).toArray(Operation[]::new);
      Retries.untilAnswered("loading the ballast", () -> client.execute(Batch.of(puts)));
    }
  }

  Worker worker() {
    // The step is a prime, so consecutive writes go to different shards, and all keys have their turn.
    return new Worker(Service.KEYS, "writer of ballast", route, 4, Duration.ofMillis(100),
        number -> client.execute(put((int) (number * 617 % KEYS))));
  }

  /** Empty if all keys have their values. */
  String damage() throws InterruptedException, TimeoutException {
    long intact = Retries.untilAnswered("reading the ballast", () -> client.scan(PREFIX)).stream()
        .filter(entry -> Arrays.equals(entry.value(), value(entry.key()))).count();
    return intact == KEYS ? "" : "only %d of %d large keys are intact".formatted(intact, KEYS);
  }

  @Override
  public void close() {
    client.close();
  }

  private static Operation put(int number) {
    return Operation.put(key(number), value(key(number)));
  }

  private static byte[] value(String key) {
    byte[] value = new byte[VALUE_BYTES];
    new Random(key.hashCode()).nextBytes(value);
    return value;
  }
}
