package io.flotilla.node;

import io.flotilla.tls.LocalCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;

/**
 * The program from which the launcher creates the class cache of nodes (decision 0015). It runs a cluster in the current folder, and gives it
 * load through the ports of REST, etcd and ZooKeeper. The nodes share this JVM, so the cache learns what a leader and its followers do.
 */
final class TrialRun {
  private static final int NODES = 3;
  private static final int PORTS_OF_NODE = 4;
  private static final int REST_CLIENTS_OF_NODE = 2;
  private static final Duration START_LIMIT = Duration.ofSeconds(90);
  private static final Duration LOAD_TIME = Duration.ofSeconds(8);

  private TrialRun() {}

  static void main() throws IOException, InterruptedException {
    LoggerFactory.getLogger(TrialRun.class); // initializes logging before other threads log
    List<Integer> ports = freePorts(PORTS_OF_NODE * NODES);
    String members = IntStream.range(0, NODES).mapToObj(node -> "trial%d=127.0.0.1:%d".formatted(node, ports.get(node)))
        .collect(Collectors.joining(","));
    LocalCertificate.create(Path.of(LocalCertificate.FILE));
    List<TrialLoad.Target> targets = new ArrayList<>();
    for (int node = 0; node < NODES; node++) {
      int rest = ports.get(NODES + node);
      int etcd = ports.get(2 * NODES + node);
      int zooKeeper = ports.get(3 * NODES + node);
      String[] arguments = {"--id", "trial" + node, "--data", "data" + node, "-Dflotilla.cluster.initial-nodes=" + members,
          "-Dflotilla.remoting.tls.certificate=" + LocalCertificate.FILE, "-Dflotilla.remoting.tls.key=" + LocalCertificate.FILE,
          "-Dflotilla.remoting.tls.ca=" + LocalCertificate.FILE,
          "-Dflotilla.remoting.port=" + ports.get(node), "-Dflotilla.http.port=" + rest, "-Dflotilla.etcd.port=" + etcd,
          "-Dflotilla.zookeeper.port=" + zooKeeper};
      Thread.ofPlatform().start(() -> System.exit(NodeMain.run(arguments)));
      targets.addAll(Collections.nCopies(REST_CLIENTS_OF_NODE, new TrialLoad.Target(rest, TrialRestClient::new)));
      targets.add(new TrialLoad.Target(etcd, TrialEtcdClient::new));
      targets.add(new TrialLoad.Target(zooKeeper, TrialZooKeeperClient::new));
    }
    boolean hasWorked = TrialLoad.run(targets, START_LIMIT, LOAD_TIME);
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
