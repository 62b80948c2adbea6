import module java.base;

/** Prints the figure of a row of the benchmark large: when it began, when it ended, and its milliseconds. */
final class Stopwatch {
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  interface Work {
    void run() throws Exception;
  }

  static Socket connect(String port) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(port));
    socket.setTcpNoDelay(true);
    socket.setSoTimeout((int) TIMEOUT.toMillis());
    return socket;
  }

  void time(Work work) throws Exception {
    timeMedian(1, work);
  }

  void timeMedian(int repeats, Work work) throws Exception {
    long beganMillis = System.currentTimeMillis();
    long[] nanos = new long[repeats];
    for (int i = 0; i < repeats; i++) {
      nanos[i] = -System.nanoTime();
      work.run();
      nanos[i] += System.nanoTime();
    }
    Arrays.sort(nanos);
    System.out.printf(Locale.ROOT, "%d %d %.3f%n", beganMillis, System.currentTimeMillis(), nanos[repeats / 2] / 1e6);
  }

  /** For work that may give up, and returns the share that it has done. A second line then has that share. */
  void timeWhole(Callable<Double> work) throws Exception {
    double[] share = new double[1];
    time(() -> share[0] = work.call());
    if (share[0] < 1) {
      System.out.printf(Locale.ROOT, "%.0f %%%n", Math.floor(100 * share[0]));
    }
  }
}
