package io.flotilla.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;

/**
 * The program from which the launcher creates the class cache of nodes (decision 0015). It runs a cluster in the current folder, and gives it
 * some load. The nodes share this JVM, so the cache learns what a leader, followers and remoting do.
 */
final class TrialRun {
  private static final int NODES = 3;
  private static final Duration START_LIMIT = Duration.ofSeconds(90);
  private static final Duration LOAD_TIME = Duration.ofSeconds(5);

  private TrialRun() {}

  static void main() throws IOException, InterruptedException {
    LoggerFactory.getLogger(TrialRun.class); // initializes logging before other threads log
    List<Integer> ports = freePorts(2 * NODES);
    List<Integer> httpPorts = ports.subList(NODES, 2 * NODES);
    String members = IntStream.range(0, NODES).mapToObj(node -> "trial%d=127.0.0.1:%d".formatted(node, ports.get(node)))
        .collect(Collectors.joining(","));
    for (int node = 0; node < NODES; node++) {
      String[] arguments = {"--id", "trial" + node, "--data", "data" + node, "-Dflotilla.cluster.initial-nodes=" + members,
          "-Dflotilla.remoting.port=" + ports.get(node), "-Dflotilla.http.port=" + httpPorts.get(node)};
      Thread.ofPlatform().start(() -> System.exit(NodeMain.run(arguments)));
    }
    boolean hasWorked = TrialLoad.run(httpPorts, START_LIMIT, LOAD_TIME);
    System.exit(hasWorked ? 0 : 1);
  }

  private static List<Integer> freePorts(int count) throws IOException {
    List<ServerSocket> sockets = new ArrayList<>();
    try {
      while (sockets.size() < count) {
        sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
      }
      return sockets.stream().map(ServerSocket::getLocalPort).toList();
    } finally {
      for (ServerSocket socket : sockets) {
        socket.close();
      }
    }
  }
}
