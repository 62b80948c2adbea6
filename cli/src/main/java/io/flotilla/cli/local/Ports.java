package io.flotilla.cli.local;

import io.flotilla.cli.common.ClusterPlan;
import io.flotilla.cli.common.LocalNode;
import io.flotilla.cli.common.NodeConfig;
import io.flotilla.etcd.EtcdSettings;
import io.flotilla.node.ListeningPorts;
import io.flotilla.work.CommandFailedException;
import io.flotilla.zookeeper.ZooKeeperSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Finds free ports on this machine. */
final class Ports {
  /** Distance from a node's HTTP port to its remoting port. */
  private static final int REMOTING_OFFSET = 10_000;
  /** From here on, Linux gives ports to outgoing connections. One of them could take a node's port while the node is down. */
  private static final int FIRST_EPHEMERAL = 32_768;
  private static final int ATTEMPTS = 1_000;

  /** A service's port, with the option of {@code up} that chooses it. */
  record Choice(String key, String purpose, String option) {
    static final Choice ZOOKEEPER = new Choice(ZooKeeperSettings.PORT, "ZooKeeper's clients", "--zookeeper-port");
    static final Choice ETCD = new Choice(EtcdSettings.PORT, "etcd's clients", "--etcd-port");
    static final Choice S3 = new Choice(NodeConfig.S3_PORT, "S3 clients", "--s3-port");
  }

  private Ports() {}

  /** Whether no program is listening on this port. */
  static boolean isFree(int port) {
    return ListeningPorts.isFree(NodeConfig.HOST, port);
  }

  /**
   * The ports of a node's services, by their configuration keys. The first node gets the configured number, and the others
   * the next ones. Ports with the number 0 are left out, because each node chooses a free one itself.
   */
  static SortedMap<String, Integer> ofServices(Path folder, ClusterPlan plan, ClusterPlan.Node node) {
    SortedMap<String, Integer> ports = new TreeMap<>();
    if (!plan.settings().isEmpty()) { // By default no service has a fixed port, and reading all settings would delay the start.
      NodeConfig.checked(folder, plan, node).servicePorts().stream().filter(port -> port.number() != 0)
          .forEach(port -> ports.put(port.numberKey(), port.number() + plan.nodes().indexOf(node)));
    }
    return ports;
  }

  /** Reverses {@link #ofServices} in the settings of the node with this index. */
  static Map<String, String> ofFirstNode(Map<String, String> settings, int index) {
    Map<String, String> first = new TreeMap<>(settings);
    first.replaceAll((key, value) ->
        key.matches("flotilla\\..+\\.port") && !value.equals("0") ? Integer.toString(Integer.parseInt(value) - index) : value);
    return first;
  }

  /**
   * A real ZooKeeper, etcd or MinIO often has the usual port. The plan must not remember that port, or each later start
   * would fail too.
   */
  static void requireFree(Choice choice, Path folder, ClusterPlan plan, List<ClusterPlan.Node> nodes, List<LocalNode> running) {
    List<Integer> own = running.stream().flatMap(node -> node.entry().ports().values().stream()).toList();
    for (ClusterPlan.Node node : nodes) {
      Integer port = ofServices(folder, plan, node).get(choice.key);
      if (port == null) {
        continue;
      }
      boolean isPlanned = nodes.stream().anyMatch(other -> other.httpPort() == port || other.remotingPort() == port);
      if (isPlanned || (!own.contains(port) && !isFree(port))) {
        throw new CommandFailedException("port %d, for %s on %s, is %s; choose other ports with %s".formatted(port, choice.purpose,
            node.id(), isPlanned ? "a node's port for HTTP or remoting" : "in use by another program", choice.option));
      }
    }
  }

  /** Finds a free port that is not in {@code taken}, for the actor system of the node with this HTTP port. */
  static int forRemoting(int httpPort, Set<Integer> taken) {
    List<Integer> candidates = remotingCandidates(httpPort);
    return candidates.stream().filter(port -> !taken.contains(port) && isFree(port)).findFirst().orElseThrow(() ->
        new CommandFailedException("no free port for remoting among %d, starting at %d".formatted(ATTEMPTS, candidates.getFirst())));
  }

  /** The remoting ports to try, in order. */
  static List<Integer> remotingCandidates(int httpPort) {
    return IntStream.range(httpPort, httpPort + ATTEMPTS).mapToObj(Ports::derivedFrom).toList();
  }

  /** 8080 gives 18080, and so do 28080 and 38080. */
  private static int derivedFrom(int port) {
    return REMOTING_OFFSET + (port + REMOTING_OFFSET < FIRST_EPHEMERAL ? port : port % REMOTING_OFFSET);
  }
}
