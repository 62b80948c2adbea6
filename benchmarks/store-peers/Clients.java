import module java.base;

/** Closed loops, with one thread for each client. A failure ends the measurement. */
final class Clients {
  private static final int SECONDS = 3;

  interface Work {
    void run(int client) throws Exception;
  }

  private Clients() {}

  static double perSecond(int clients, Work work) throws Exception {
    long startedNanos = System.nanoTime();
    return micros(clients, work).size() * 1e9 / (System.nanoTime() - startedNanos);
  }

  /** The durations of all operations. */
  static Collection<Double> micros(int clients, Work work) throws Exception {
    long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
    Collection<Double> micros = new ConcurrentLinkedQueue<>();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Future<Object> done : IntStream.range(0, clients).mapToObj(client -> threads.submit(() -> {
        for (long now = System.nanoTime(); now < endNanos; now = System.nanoTime()) {
          work.run(client);
          micros.add((System.nanoTime() - now) / 1e3);
        }
        return null;
      })).toList()) {
        done.get();
      }
    }
    return micros;
  }
}
