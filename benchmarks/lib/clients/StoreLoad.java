import module java.base;

/** Carries out orders through a store's client library. Keys and values are like those of {@code flotilla bench}. */
final class StoreLoad {
  private static final int VALUE_BYTES = 256;
  private static final List<String> KEYS =
      IntStream.range(0, 1_000).mapToObj(number -> String.format(Locale.ROOT, "bench-%09d", number)).toList();
  private static final List<byte[]> VALUES = IntStream.range(0, 256).mapToObj(StoreLoad::randomValue).toList();

  interface Connector {
    Store connect(String url) throws Exception;
  }

  private final Connector connector;
  private String url = "";
  private Store store;

  private StoreLoad(Connector connector) {
    this.connector = connector;
  }

  static void serve(Connector connector) {
    Order.serve(new StoreLoad(connector)::measure);
  }

  private void measure(Order order) throws Exception {
    if (!order.url().equals(url) && !connect(order.url())) {
      IO.println("again");
      return;
    }
    IO.println(ClosedLoop.measure(order, switch (order.operation()) {
      case PUT -> number -> store.put(inTurn(KEYS, number), inTurn(VALUES, number));
      case GET -> number -> store.get(inTurn(KEYS, number)).thenAccept(StoreLoad::requireValue);
    }));
  }

  /** Runs for the first order, and again if another server has become the leader. Returns whether all keys were created. */
  private boolean connect(String to) throws Exception {
    if (store != null) {
      store.close();
    }
    store = connector.connect(to);
    try {
      createKeys();
      url = to;
      return true;
    } catch (ExecutionException | TimeoutException failure) {
      System.err.println("could not create the keys at " + to + ": " + failure);
      url = "";
      return false;
    }
  }

  private void createKeys() throws ExecutionException, InterruptedException, TimeoutException {
    for (List<String> keys : KEYS.stream().gather(Gatherers.windowFixed(64)).toList()) {
      CompletableFuture.allOf(keys.stream().map(key -> store.put(key, VALUES.getFirst()).toCompletableFuture())
          .toArray(CompletableFuture[]::new)).get(1, TimeUnit.MINUTES);
    }
  }

  private static <T> T inTurn(List<T> items, long number) {
    return items.get((int) (number % items.size()));
  }

  private static void requireValue(byte[] value) {
    if (value.length != VALUE_BYTES) {
      throw new IllegalStateException("a read returned %d bytes: must be %d".formatted(value.length, VALUE_BYTES));
    }
  }

  private static byte[] randomValue(int seed) {
    byte[] value = new byte[VALUE_BYTES];
    new Random(seed).nextBytes(value);
    return value;
  }
}
