import module java.base;

/**
 * Runs floods beside a quiet user. Arguments: etcd, zookeeper or rest; the size of a value, or 0 for reads; the requests in
 * flight; the flooded nodes, from 0; quiet, alone or two, for the users; the seconds. With only the protocol, it stores what the
 * reads get. It prints the quiet user's median and 99th percentile in ms, its errors, and its lost locks and sessions. Then
 * follow the rate and the failures of each flood.
 */
final class Neighbours {
  /** The floods run this long before anything counts, so that their queues are full. */
  private static final Duration LEAD = Duration.ofSeconds(1);
  private static final int LISTED_KEYS = 1_000;
  private static final int LISTED_BYTES = 10_000;
  private static final int ZNODE_BYTES = 500_000;

  /** The time that counts. */
  record Span(long beginNanos, long endNanos) {
    boolean hasEnded() {
      return System.nanoTime() >= endNanos;
    }

    boolean isRunning() {
      return System.nanoTime() >= beginNanos && !hasEnded();
    }
  }

  interface Task {
    void run(Span span) throws IOException;
  }

  private Neighbours() {}

  static void main(String[] args) throws Exception {
    if (args.length == 1) {
      prepare(args[0]);
      return;
    }
    List<Integer> nodes = Stream.of(args[3].split(",")).map(Integer::valueOf).toList();
    var shape = new NeighbourFlood.Shape(args[0], Integer.parseInt(args[1]), Integer.parseInt(args[2]), nodes);
    List<NeighbourFlood> floods = IntStream.range(0, args[4].equals("two") ? 2 : 1)
        .mapToObj(number -> new NeighbourFlood(shape, new NeighbourUser(3 + number))).toList();
    QuietUser quiet = new QuietUser(new NeighbourUser(2));
    List<Task> tasks = new ArrayList<>();
    for (NeighbourFlood flood : floods) {
      tasks.addAll(flood.connect());
    }
    if (args[4].equals("quiet")) {
      tasks.addAll(0, quiet.connect(args[0], nodes.getFirst()));
    }
    int seconds = Integer.parseInt(args[5]);
    run(tasks, seconds);
    System.out.printf(Locale.ROOT, "%.2f %.2f %s %s", quiet.millisAt(0.5), quiet.millisAt(0.99), quiet.errors, quiet.losses);
    floods.forEach(flood -> System.out.printf(Locale.ROOT, " %.2f %s", flood.completed.doubleValue() / seconds, flood.failed));
    System.out.println();
  }

  /** All threads start first. Under the load of the earlier ones, the later ones would take seconds. */
  private static void run(List<Task> tasks, int seconds) throws InterruptedException, ExecutionException {
    CompletableFuture<Span> span = new CompletableFuture<>();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<Future<Object>> running = tasks.stream().map(task -> threads.submit(() -> {
        task.run(span.join());
        return null;
      })).toList();
      long beginNanos = System.nanoTime() + LEAD.toNanos();
      span.complete(new Span(beginNanos, beginNanos + TimeUnit.SECONDS.toNanos(seconds)));
      for (Future<?> task : running) {
        task.get();
      }
    }
  }

  private static void prepare(String protocol) throws IOException {
    NeighbourUser user = new NeighbourUser(1);
    boolean isTree = protocol.equals("zookeeper");
    var pipeline = isTree ? new WritePipelines.ZooKeeper(user.connect(protocol, 0), true) : user.open(protocol, 0);
    for (int key = 1; key <= (isTree ? 1 : LISTED_KEYS); key++) {
      pipeline.send(-key, NeighbourFlood.randomValue(isTree ? ZNODE_BYTES : LISTED_BYTES));
      if (!pipeline.await()) {
        throw new IOException("the server has refused a value for the reads");
      }
    }
    pipeline.finish();
  }
}
