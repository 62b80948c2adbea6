package io.flotilla.scenarios.etcd;

import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.LocalTokens;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster of real processes that serve etcd's clients.
 *
 * @param firstPort that of n1; the other nodes have the next ones
 */
public record EtcdCluster(LocalCluster nodes, int firstPort) implements AutoCloseable {
  /** Otherwise a slow machine could turn any write into an unknown outcome. */
  public static final String PATIENT = "flotilla.etcd.request-timeout=50 s";

  /** Returns once the nodes are ready. {@code settings} are as for {@link LocalCluster#start}. */
  public static EtcdCluster start(Path folder, int size, String... settings) {
    int firstPort = LocalCluster.freePorts(size + 2);
    String[] all = Stream.concat(Stream.of("--etcd-port=" + firstPort, PATIENT), Arrays.stream(settings))
        .toArray(String[]::new);
    return new EtcdCluster(LocalCluster.start(folder, size, all), firstPort);
  }

  public int port(String id) {
    return firstPort + nodes.ids().indexOf(id);
  }

  public String url(String id) {
    return "http://127.0.0.1:" + port(id);
  }

  /** Names all nodes, running or not. */
  public String urls() {
    return nodes.ids().stream().map(this::url).collect(Collectors.joining(","));
  }

  /** The option with which etcdctl uses this node's local token. */
  String asAdmin(String id) {
    return "--user local:" + LocalTokens.in(nodes.folder().resolve(id)).orElseThrow();
  }

  /** Runs a command of Flotilla on this cluster. */
  Cli.Result flotilla(String line) throws IOException, InterruptedException {
    return Cli.run(nodes.folder().getParent(), (line + " --data " + nodes.folder()).split(" ", -1));
  }

  /** The value of a metric without labels. */
  double metric(String id, String name) throws IOException {
    return nodes.get(id, "/metrics").body().lines().filter(line -> line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length()))).findFirst().orElseThrow();
  }

  @Override
  public void close() {
    nodes.close();
  }
}
