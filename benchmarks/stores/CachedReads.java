import module java.base;

import io.flotilla.client.Cache;
import io.flotilla.client.Flotilla;

/** Measures what a near-cache saves a reader, and what it costs a writer. The argument is the leader's URL. */
final class CachedReads {
  private static final List<String> KEYS = IntStream.range(0, 1_000).mapToObj(number -> "config/" + number).toList();
  private static final byte[] VALUE = new byte[256];
  private static final Duration WARM_UP = Duration.ofSeconds(15);
  private static final Duration MEASURED = Duration.ofSeconds(3);
  private static final int WRITES = 9;

  static void main(String[] arguments) throws InterruptedException {
    try (Flotilla store = Flotilla.at(arguments[0]).connect(); Flotilla writer = Flotilla.at(arguments[0]).connect()) {
      KEYS.forEach(key -> writer.put(key, VALUE));
      try (Cache cache = store.cache("config/")) {
        ToIntFunction<String> remote = key -> store.get(key).orElseThrow().value().length;
        ToIntFunction<String> cached = key -> cache.get(key).orElseThrow().value().length;
        microsOfRead(remote, WARM_UP);
        microsOfRead(cached, MEASURED.multipliedBy(2));
        IO.println("| figure, in microseconds | without a hold | with the cache | ratio |\n| --- | ---: | ---: | ---: |");
        print("a read, mean", microsOfRead(remote, MEASURED), microsOfRead(cached, MEASURED));
        print("a write, median", microsOfWrite(writer, "other", cache), microsOfWrite(writer, KEYS.getFirst(), cache));
      }
    }
  }

  private static double microsOfRead(ToIntFunction<String> read, Duration duration) {
    long began = System.nanoTime();
    long bytes = 0;
    while (System.nanoTime() - began < duration.toNanos()) {
      bytes += KEYS.stream().mapToInt(read).sum();
    }
    return (System.nanoTime() - began) / 1e3 / ((double) bytes / VALUE.length);
  }

  /** Each write meets a hold that is a second old. A younger one would make the cache wait longer for the next. */
  private static double microsOfWrite(Flotilla writer, String key, Cache cache) throws InterruptedException {
    double[] micros = new double[WRITES];
    for (int i = 0; i < WRITES; i++) {
      do {
        Thread.sleep(1200);
      } while (!cache.isHeld());
      long began = System.nanoTime();
      writer.put(key, VALUE);
      micros[i] = (System.nanoTime() - began) / 1e3;
    }
    Arrays.sort(micros);
    return micros[WRITES / 2];
  }

  private static void print(String figure, double plain, double cached) {
    IO.println(String.format(Locale.ROOT, "| %s | %,.2f | %,.2f | %,.2f |", figure, plain, cached, plain / cached));
  }
}
