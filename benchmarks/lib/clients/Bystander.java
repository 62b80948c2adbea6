import module java.base;

/**
 * Writes a small value 50 times per second, until it is killed. Prints when each write began and when it succeeded.
 * Arguments: etcd or zookeeper, and the port.
 */
final class Bystander {
  private static final Duration PAUSE = Duration.ofMillis(20);
  private static final byte[] VALUE = new byte[100];

  private Bystander() {}

  static void main(String[] args) throws Exception {
    Socket socket = Stopwatch.connect(args[1]);
    SustainedWrites.Pipeline pipeline = args[0].equals("etcd") ? new WritePipelines.Etcd(socket) : new WritePipelines.ZooKeeper(socket, true);
    while (true) {
      long beganMillis = System.currentTimeMillis();
      for (pipeline.send(0, VALUE); !pipeline.await(); pipeline.send(0, VALUE)) {
        Thread.sleep(PAUSE);
      }
      System.out.println(beganMillis + " " + System.currentTimeMillis());
      Thread.sleep(PAUSE);
    }
  }
}
