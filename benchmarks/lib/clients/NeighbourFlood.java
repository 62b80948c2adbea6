import module java.base;

/** One user's closed loop. It has a thread for each connection, as most applications do. */
final class NeighbourFlood {
  private static final int ZOOKEEPER_SESSIONS = 16;
  private static final int KEYS = 10_000;
  private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofMillis(100);
  private static final byte[] NOISE = new byte[4 << 20];

  static {
    new SplittableRandom().nextBytes(NOISE);
  }

  /** A flood with 0 {@code valueBytes} reads. */
  record Shape(String protocol, int valueBytes, int inFlight, List<Integer> nodes) {}

  final LongAdder completed = new LongAdder();
  final LongAdder failed = new LongAdder();
  private final Shape shape;
  private final NeighbourUser user;

  NeighbourFlood(Shape shape, NeighbourUser user) {
    this.shape = shape;
    this.user = user;
  }

  static byte[] randomValue(int bytes) {
    int from = ThreadLocalRandom.current().nextInt(NOISE.length - bytes);
    return Arrays.copyOfRange(NOISE, from, from + bytes);
  }

  List<Neighbours.Task> connect() throws IOException {
    int connections = Math.min(shape.inFlight, switch (shape.protocol) {
      case "etcd" -> shape.nodes.size();
      case "zookeeper" -> ZOOKEEPER_SESSIONS;
      default -> shape.inFlight;
    });
    List<Neighbours.Task> tasks = new ArrayList<>();
    for (int number = 0; number < connections; number++) {
      int node = shape.nodes.get(number % shape.nodes.size());
      int depth = (shape.inFlight + number) / connections;
      SustainedWrites.Pipeline first = user.open(shape.protocol, node);
      tasks.add(span -> {
        for (var pipeline = first; !maybeFinish(pipeline, depth, span); pipeline = user.open(shape.protocol, node)) {
          onFailed();
          if (span.hasEnded()) {
            return;
          }
        }
      });
    }
    return tasks;
  }

  /** False if the server has closed the connection. */
  private boolean maybeFinish(SustainedWrites.Pipeline pipeline, int depth, Neighbours.Span span) {
    try {
      for (int unanswered = 0; unanswered > 0 || !span.hasEnded(); unanswered--) {
        for (; unanswered == 0 || (unanswered < depth && !span.hasEnded()); unanswered++) {
          send(pipeline);
        }
        if (!pipeline.await()) {
          onFailed();
        } else if (span.isRunning()) {
          completed.increment();
        }
      }
      pipeline.finish();
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private void send(SustainedWrites.Pipeline pipeline) throws IOException {
    if (shape.valueBytes == 0) {
      pipeline.sendRead();
    } else {
      pipeline.send(ThreadLocalRandom.current().nextInt(KEYS), randomValue(shape.valueBytes));
    }
  }

  private void onFailed() {
    failed.increment();
    LockSupport.parkNanos(PAUSE_AFTER_REFUSAL.toNanos());
  }
}
