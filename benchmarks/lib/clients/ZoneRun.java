import module java.base;

/** One measurement of a row at one host. */
final class ZoneRun {
  private static final int TIMEOUT_MILLIS = 60_000;
  private static final Duration BURST_PAUSE = Duration.ofMillis(700);

  /** Calls {@link #time} once, and checks the result afterwards. */
  interface Operation {
    void run() throws Exception;
  }

  final int host;
  private final Duration leadIn;
  private final Duration duration;
  private final int minOperations;
  private final List<Socket> sockets = new ArrayList<>();
  private final List<Double> millis = new ArrayList<>();
  private long bytes;

  /** The operations of the lead-in do not count. Meanwhile, the last replica receives the row's data. */
  ZoneRun(int host, Duration leadIn, Duration duration, int minOperations) {
    this.host = host;
    this.leadIn = leadIn;
    this.duration = duration;
    this.minOperations = minOperations;
  }

  static Socket open(int host, int port) throws IOException {
    Socket socket = new Socket("10.77.0." + host, port);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    return socket;
  }

  /** Returns false if a request has failed, as it may during an election. Throws if an answer is wrong. */
  boolean play(ZoneRow row) throws Exception {
    try {
      row.load().play(this);
      return true;
    } catch (IOException e) {
      System.err.printf("%s has failed at n%d: %s%n", row.name(), host, e);
      return false;
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  /** The socket is closed after the row. */
  Socket connect(int port) throws IOException {
    sockets.add(open(host, port));
    return sockets.getLast();
  }

  void repeat(Operation operation) throws Exception {
    repeat(operation, leadIn, 0);
    long bytesBefore = delayedBytes();
    repeat(operation, duration, minOperations);
    bytes = delayedBytes() - bytesBefore;
    Collections.sort(millis);
  }

  /** Without the pause, the row would measure how fast one disk takes the flushes and compactions of three servers. */
  void repeatBurst(Operation operation) throws Exception {
    repeat(() -> {
      Thread.sleep(BURST_PAUSE);
      operation.run();
    });
  }

  <T> T time(Callable<T> call) throws Exception {
    long startNanos = System.nanoTime();
    T result = call.call();
    millis.add((System.nanoTime() - startNanos) / 1e6);
    return result;
  }

  double medianMillis() {
    return millis.get(millis.size() / 2);
  }

  double kilobytesForEach() {
    return bytes / 1e3 / millis.size();
  }

  @Override
  public String toString() {
    return "%.2f ms (%d operations from %.2f to %.2f), %.1f KB"
        .formatted(medianMillis(), millis.size(), millis.getFirst(), millis.getLast(), kilobytesForEach());
  }

  private void repeat(Operation operation, Duration length, int minCount) throws Exception {
    millis.clear();
    long endNanos = System.nanoTime() + length.toNanos();
    while (System.nanoTime() < endNanos || millis.size() < minCount) {
      operation.run();
    }
  }

  private static long delayedBytes() throws IOException {
    return Long.parseLong(Files.readString(Path.of("/proc/net/dev")).replaceFirst("(?s).*delay0: *(\\d+).*", "$1"));
  }
}
