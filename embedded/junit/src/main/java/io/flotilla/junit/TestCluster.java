package io.flotilla.junit;

import io.flotilla.client.Flotilla;
import io.flotilla.embedded.FlotillaNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The cluster of a {@link FlotillaTest}. A method that waits fails after two minutes, with the reason. Thread-safe. */
public final class TestCluster {
  private record Ports(int remoting, int http) {}

  private final Nodes nodes;
  private final Path folder;
  private final List<String> config;
  private final Map<String, Ports> ports = new LinkedHashMap<>();
  private final SortedSet<String> running = new TreeSet<>();
  private Optional<Flotilla> client = Optional.empty();

  TestCluster(Nodes nodes, int size, List<String> config, Path folder) {
    this.nodes = nodes;
    this.folder = folder;
    this.config = config;
    for (int number = 1; number <= size; number++) {
      ports.put("n" + number, new Ports(FreePorts.take(), FreePorts.take()));
    }
  }

  /** The ids of all nodes, also of crashed ones. */
  public List<String> nodes() {
    return List.copyOf(ports.keySet());
  }

  /** The URLs of all nodes. They stay the same after a restart. */
  public List<String> urls() {
    return nodes().stream().map(this::url).toList();
  }

  public String url(String node) {
    return "http://127.0.0.1:" + ports.get(known(node)).http();
  }

  /** A client of all nodes. The cluster closes it. */
  public synchronized Flotilla client() {
    client = client.or(() -> Optional.of(Flotilla.at(urls()).connect()));
    return client.orElseThrow();
  }

  /** A running node in the test's JVM, for the groups of its machines. A restart makes a new one. */
  public synchronized FlotillaNode embedded(String node) {
    return nodes.embedded(requireRunning(node));
  }

  /** The folder with each node's configuration and data, and with the logs of processes. */
  public Path folder() {
    return folder;
  }

  /** The node that leads the key's group. Waits until there is one. */
  public String leaderOf(String key) {
    String encoded = URLEncoder.encode(key, StandardCharsets.UTF_8).replace("+", "%20");
    return leaderOfGroup(Probe.await("the group of " + key, () -> ask("/v1/shards?key=" + encoded), Optional.of("group")));
  }

  /** The same for a group such as {@code meta}, or {@code orders_1} for the machine {@code orders}. */
  public String leaderOfGroup(String group) {
    return Probe.await("a leader of " + group, () -> ask("/v1/groups/" + group), Optional.of("leader"));
  }

  private synchronized Probe ask(String path) {
    if (running.isEmpty()) {
      throw new IllegalStateException("all nodes have crashed");
    }
    Probe answer = Probe.get(url(running.first()) + path);
    if (answer.status() / 100 == 4) {
      throw new IllegalArgumentException("GET %s: %s".formatted(path, answer.body()));
    }
    return answer;
  }

  /** Stops the node without a handover of its leaderships. A process gets SIGKILL. Its data stays. */
  public synchronized void crash(String node) {
    running.remove(requireRunning(node));
    nodes.crash(node);
  }

  /** Starts a crashed node with its data. If all nodes run then, waits until they are ready. Otherwise only for its HTTP port. */
  public synchronized void restart(String node) {
    if (running.contains(known(node))) {
      throw new IllegalStateException(node + " is running; crash it first");
    }
    start(node);
    await(node, "/livez");
    if (running.size() == ports.size()) {
      startAll();
    }
  }

  /** Also restarts the nodes that have stopped by themselves, or that an earlier test has closed. */
  synchronized void prepareForTest() {
    running.stream().filter(node -> nodes.failure(node).isPresent()).toList().forEach(this::crash);
    startAll();
  }

  /** Starts the nodes that do not run, and waits until all are ready. */
  private void startAll() {
    nodes().stream().filter(node -> !running.contains(node)).forEach(this::start);
    nodes().forEach(node -> await(node, "/readyz"));
  }

  private void await(String node, String path) {
    Probe.await(path + " of " + node, () -> {
      running.forEach(other -> nodes.failure(other).ifPresent(reason -> {
        throw new IllegalStateException("%s has stopped: %s".formatted(other, reason));
      }));
      return Probe.get(url(node) + path);
    }, Optional.empty());
  }

  private void start(String node) {
    try {
      nodes.start(node, Files.writeString(folder.resolve(node + ".conf"), configOf(node)));
      running.add(node);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start " + node, e);
    }
  }

  /** The last value of a key counts, so the test can replace only the first line's. */
  private String configOf(String node) {
    String all = nodes().stream().map(id -> id + "=127.0.0.1:" + ports.get(id).remoting()).collect(Collectors.joining(","));
    String data = folder.resolve(node).toString().replace("\\", "\\\\").replace("\"", "\\\"");
    return """
        flotilla { raft.max-state-size = 128 MiB, mapreduce.enabled = off }
        %s
        flotilla {
          node.id = %s
          persistence.directory = "%s"
          cluster.initial-nodes = "%s"
          remoting.port = %s
          http { enabled = on, port = %s }
        }
        """.formatted(String.join("\n", config), node, data, all, ports.get(node).remoting(), ports.get(node).http());
  }

  private String known(String node) {
    if (!ports.containsKey(node)) {
      throw new IllegalArgumentException("node %s does not exist; existing nodes: %s".formatted(node, nodes()));
    }
    return node;
  }

  private String requireRunning(String node) {
    if (!running.contains(known(node))) {
      throw new IllegalStateException(node + " has crashed");
    }
    return node;
  }

  String describe() {
    return "The cluster's folder is kept: %s. %s".formatted(folder, nodes.whereLogsAre());
  }

  synchronized void stop() {
    try {
      client.ifPresent(Flotilla::close);
    } finally {
      List.copyOf(running).forEach(this::crash);
    }
  }
}
