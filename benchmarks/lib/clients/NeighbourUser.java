import module java.base;

/** A user of {@link Neighbours}. Without access control, a server tells the users apart by their loopback addresses. */
record NeighbourUser(int number) {
  static final int NODES = 3;
  private static final int TIMEOUT_MILLIS = 60_000;

  /** The system property with a protocol's name has the first of its three ports. */
  static boolean isServed(String protocol) {
    return Integer.getInteger(protocol) != null;
  }

  Socket connect(String protocol, int node) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), Integer.getInteger(protocol) + node,
        InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) number}), 0);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    return socket;
  }

  SustainedWrites.Pipeline open(String protocol, int node) throws IOException {
    Socket socket = connect(protocol, node);
    return switch (protocol) {
      case "etcd" -> new WritePipelines.Etcd(socket);
      case "zookeeper" -> new WritePipelines.ZooKeeper(socket, false);
      default -> new WritePipelines.Rest(socket);
    };
  }
}
