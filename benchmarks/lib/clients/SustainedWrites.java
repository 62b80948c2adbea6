import module java.base;

/**
 * Writes random values in a closed loop, and prints the successful writes, the seconds that they took, and the refused ones.
 * Arguments: etcd, zookeeper or rest; the size of a value; many or one, for the keys; the seconds; the ports of 127.0.0.1.
 */
final class SustainedWrites {
  private static final int IN_FLIGHT = 64;
  /** For values of 1 MB. */
  private static final int FEW_IN_FLIGHT = 8;
  private static final int ZOOKEEPER_SESSIONS = 16;
  private static final int TIMEOUT_MILLIS = 60_000;

  /** A connection that answers its writes in their order. */
  interface Pipeline {
    void send(long key, byte[] value) throws IOException;

    /** Asks for the values with negative keys, which no load writes. ZooKeeper has only one. */
    void sendRead() throws IOException;

    /** Waits for the oldest request. Returns false if the server has refused it. */
    boolean await() throws IOException;

    default void finish() throws IOException {}
  }

  private final byte[] noise = new byte[16 << 20];
  private final int valueBytes;
  private final boolean hasOneKey;
  private final LongAdder written = new LongAdder();
  private final LongAdder refused = new LongAdder();

  private SustainedWrites(int valueBytes, boolean hasOneKey) {
    this.valueBytes = valueBytes;
    this.hasOneKey = hasOneKey;
    new SplittableRandom().nextBytes(noise);
  }

  static void main(String[] args) throws Exception {
    SustainedWrites load = new SustainedWrites(Integer.parseInt(args[1]), args[2].equals("one"));
    int inFlight = load.valueBytes < 1_000_000 ? IN_FLIGHT : FEW_IN_FLIGHT;
    List<Pipeline> pipelines = connect(args[0], inFlight, List.of(args).subList(4, args.length));
    long beganNanos = System.nanoTime();
    long endNanos = beganNanos + TimeUnit.SECONDS.toNanos(Long.parseLong(args[3]));
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Future<?> done : threads.invokeAll(pipelines.stream()
          .<Callable<Void>>map(pipeline -> () -> load.run(pipeline, inFlight / pipelines.size(), endNanos)).toList())) {
        done.get();
      }
    }
    System.out.printf(Locale.ROOT, "%d %.3f %d%n", load.written.sum(), (System.nanoTime() - beganNanos) / 1e9, load.refused.sum());
  }

  private static List<Pipeline> connect(String protocol, int inFlight, List<String> ports) throws IOException {
    int connections = switch (protocol) {
      case "etcd" -> 1;
      case "zookeeper" -> Math.min(inFlight, ZOOKEEPER_SESSIONS);
      default -> inFlight;
    };
    List<Pipeline> pipelines = new ArrayList<>();
    for (int number = 0; number < connections; number++) {
      Socket socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(ports.get(number % ports.size())));
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      pipelines.add(switch (protocol) {
        case "etcd" -> new WritePipelines.Etcd(socket);
        case "zookeeper" -> new WritePipelines.ZooKeeper(socket, number == 0);
        default -> new WritePipelines.Rest(socket);
      });
    }
    return pipelines;
  }

  private Void run(Pipeline pipeline, int depth, long endNanos) throws IOException {
    int unanswered = 0;
    do {
      for (; unanswered < depth && System.nanoTime() < endNanos; unanswered++) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        int from = random.nextInt(noise.length - valueBytes);
        pipeline.send(hasOneKey ? 0 : random.nextLong(Long.MAX_VALUE), Arrays.copyOfRange(noise, from, from + valueBytes));
      }
      if (unanswered > 0) {
        (pipeline.await() ? written : refused).increment();
        unanswered--;
      }
    } while (unanswered > 0 || System.nanoTime() < endNanos);
    pipeline.finish();
    return null;
  }
}
