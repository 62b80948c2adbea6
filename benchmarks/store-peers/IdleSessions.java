import module java.base;

/**
 * Opens many sessions that only ping, keeps them for longer than their timeout, and prints how much live heap each costs all servers
 * together. It uses plain sockets, because the Java client needs two threads for each session.
 * Arguments: the number of sessions, the servers, and the ids of their processes.
 */
final class IdleSessions {
  private static final int TIMEOUT_MILLIS = 30_000;
  private static final int PINGS = 4;
  private static final int PING = 11;
  private static final int GET_EPHEMERALS = 103;
  private static final int CLOSE_SESSION = -11;

  /** Limits the handshakes in progress, so that the servers' backlogs do not overflow. */
  private static final Semaphore CONNECTING = new Semaphore(32);

  static void main(String[] args) throws Exception {
    int count = Integer.parseInt(args[0]);
    String[] servers = args[1].split(",");
    List<String> pids = List.of(args).subList(2, args.length);
    long bytesBefore = liveBytes(pids);
    CountDownLatch survived = new CountDownLatch(count);
    AtomicBoolean isMeasured = new AtomicBoolean();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < count; i++) {
        URI server = URI.create("tcp://" + servers[i % servers.length]);
        threads.execute(() -> keepSession(server, survived, isMeasured));
      }
      survived.await();
      System.out.println((liveBytes(pids) - bytesBefore) / count);
      isMeasured.set(true);
    }
  }

  private static void keepSession(URI server, CountDownLatch survived, AtomicBoolean isMeasured) {
    CONNECTING.acquireUninterruptibly();
    try (Socket socket = new Socket(server.getHost(), server.getPort())) {
      socket.setSoTimeout(TIMEOUT_MILLIS * 2 / 3);
      exchange(socket, ByteBuffer.allocate(45).putInt(0).putLong(0).putInt(TIMEOUT_MILLIS).putLong(0).putInt(16));
      CONNECTING.release();
      for (int ping = 1; ping <= PINGS || !isMeasured.get(); ping++) {
        Thread.sleep(TIMEOUT_MILLIS / 3);
        exchange(socket, ByteBuffer.allocate(8).putInt(-2).putInt(PING));
        if (ping == PINGS) {
          exchange(socket, ByteBuffer.allocate(12).putInt(1).putInt(GET_EPHEMERALS));
          survived.countDown();
        }
      }
      exchange(socket, ByteBuffer.allocate(8).putInt(2).putInt(CLOSE_SESSION));
    } catch (IOException | InterruptedException failure) {
      System.err.println("A session at " + server.getAuthority() + " has failed: " + failure);
      Runtime.getRuntime().halt(1);
    }
  }

  private static void exchange(Socket socket, ByteBuffer frame) throws IOException {
    socket.getOutputStream().write(ByteBuffer.allocate(4 + frame.capacity()).putInt(frame.capacity()).put(frame.array()).array());
    DataInputStream in = new DataInputStream(socket.getInputStream());
    in.readFully(new byte[in.readInt()]);
  }

  /** The histogram follows a full collection. Its last line ends with the total. */
  static long liveBytes(List<String> pids) throws IOException {
    long bytes = 0;
    for (String pid : pids) {
      String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
      try (BufferedReader histogram = new ProcessBuilder(jcmd, pid, "GC.class_histogram").start().inputReader()) {
        String total = histogram.lines().filter(line -> line.startsWith("Total")).findAny()
            .orElseThrow(() -> new IOException("jcmd gives no histogram of process " + pid));
        bytes += Long.parseLong(total.substring(total.lastIndexOf(' ') + 1));
      }
    }
    return bytes;
  }
}
