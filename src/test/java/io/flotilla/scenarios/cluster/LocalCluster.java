package io.flotilla.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.cli.common.NodeConfig;
import io.flotilla.cli.common.Processes;
import io.flotilla.http.ApiContract;
import io.flotilla.tls.LocalClusterSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.condition.OS;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A cluster in a folder. It is started by {@code up}, disturbed by signals, and queried over HTTP. */
public final class LocalCluster implements AutoCloseable {
  /** A setting for tests that expect exact answers. Otherwise a slow machine could turn any write into an unknown outcome. */
  public static final String PATIENT = "flotilla.kv.request-timeout=40 s";

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final int FIRST_PORT = 10_000;
  private static final int LAST_PORT = 22_000;
  /** For nodes that a test adds later. */
  private static final int SPARE_PORTS = 8;
  /** Tests that run at the same time get different ports, also before their nodes listen. */
  private static final AtomicInteger PORTS_GIVEN_OUT = new AtomicInteger(ThreadLocalRandom.current().nextInt(LAST_PORT - FIRST_PORT));

  private final Path folder;
  private final HttpClient http = HttpClient.newBuilder().connectTimeout(PATIENCE).version(HttpClient.Version.HTTP_1_1).build();
  private final Map<String, Node> nodes = new TreeMap<>();

  /**
   * A node's process.
   *
   * @param command the process's command line, to restart this node alone; {@code up} would start all nodes
   */
  private record Node(ProcessHandle process, URI url, List<String> command) {}

  private LocalCluster(Path folder) {
    this.folder = folder;
  }

  /** Starts this many nodes and waits until all groups have leaders. {@code settings} are configuration keys and values, or options of {@code up}. */
  public static LocalCluster start(Path folder, int size, String... settings) {
    List<String> options = new ArrayList<>(List.of("--http-port", Integer.toString(freePorts(size + 2))));
    if (Arrays.stream(settings).noneMatch(setting -> setting.startsWith("--heap"))) {
      options.add("--heap=256m");
    }
    Arrays.stream(settings).forEach(setting -> options.add(setting.startsWith("--") ? setting : "-D" + setting));
    LocalCluster cluster = new LocalCluster(folder);
    try {
      cluster.up(size, options);
    } catch (AssertionError | RuntimeException failure) {
      cluster.close();
      throw failure;
    }
    return cluster;
  }

  /** The cluster that {@code up} has started in this folder. */
  public static LocalCluster of(Path folder) throws IOException {
    LocalCluster cluster = new LocalCluster(folder);
    cluster.readNodes();
    return cluster;
  }

  /** Runs {@code up}, which starts the nodes that are not running, with their earlier settings. */
  public void up(int size) {
    up(size, List.of());
  }

  private void up(int size, List<String> options) {
    List<String> arguments = new ArrayList<>(List.of("up", "--detach", "--data", folder.toString(), "--nodes", Integer.toString(size)));
    arguments.addAll(options);
    try {
      Cli.Result result = runAndReadNodes(arguments);
      if (result.status() != 0) {
        throw new AssertionError("%s ended with %d: %s".formatted(arguments, result.status(), result.err()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Even a command that hangs may have started nodes, which {@link #close} must know. */
  private Cli.Result runAndReadNodes(List<String> arguments) throws IOException, InterruptedException {
    try {
      return Cli.run(folder.getParent(), arguments.toArray(String[]::new));
    } finally {
      if (Files.exists(folder.resolve("nodes.json"))) {
        readNodes();
      }
    }
  }

  private void readNodes() throws IOException {
    for (JsonNode entry : JSON.readTree(folder.resolve("nodes.json").toFile())) {
      ProcessHandle.of(entry.path("pid").asLong()).filter(ProcessHandle::isAlive).ifPresent(process ->
          nodes.put(entry.path("id").asString(),
              new Node(process, URI.create(entry.path("http").asString()), Processes.commandLine(process))));
    }
  }

  /** Host and port of the nodes' actor systems. */
  public List<String> contacts() {
    try {
      List<String> contacts = new ArrayList<>();
      for (JsonNode node : expect(200, "GET", "/v1/cluster", "").path("nodes")) {
        String address = node.path("address").asString();
        contacts.add(address.substring(address.indexOf('@') + 1));
      }
      return contacts;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The settings with which a cluster client finds the certificate of this cluster. */
  public Config clientConfig() {
    return ConfigFactory.parseMap(Map.of(LocalClusterSettings.FOLDER, folder.toString())).withFallback(ConfigFactory.load());
  }

  /** The file with all settings of the node. */
  public Config configOf(String id) {
    return ConfigFactory.parseFile(NodeConfig.fileOf(folder, id).toFile());
  }

  public Path folder() {
    return folder;
  }

  public List<String> ids() {
    return List.copyOf(nodes.keySet());
  }

  public URI url(String id) {
    return nodes.get(id).url();
  }

  /** The URLs of all nodes, running or not. */
  public List<URI> urls() {
    return nodes.values().stream().map(Node::url).toList();
  }

  /** The command line with which the node's JVM was started. */
  public List<String> commandLine(String id) {
    return nodes.get(id).command();
  }

  public long pid(String id) {
    return nodes.get(id).process().pid();
  }

  /** Kills the nodes with {@code kill -9}, and waits until they have ended. */
  public void kill(Collection<String> ids) {
    ids.forEach(id -> signal(id, "KILL"));
    for (String id : ids) {
      nodes.get(id).process().onExit().orTimeout(Await.LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    }
  }

  public void kill(String id) {
    kill(List.of(id));
  }

  /** Pauses the node with SIGSTOP. Its sockets stay open. */
  public void suspend(String id) {
    signal(id, "STOP");
  }

  /** Resumes the node with SIGCONT. */
  public void resume(String id) {
    signal(id, "CONT");
  }

  /** Makes all file writes of the node's process fail, as on a full disk. Skips the calling test where it cannot. */
  public void failWrites(String id) {
    assumeTrue(OS.LINUX.isCurrentOs(), "needs Linux's prlimit");
    run("prlimit", "--fsize=1:", "--pid", Long.toString(pid(id)));
  }

  /** Lets the node's process write again. */
  public void allowWrites(String id) {
    run("prlimit", "--fsize=unlimited:", "--pid", Long.toString(pid(id)));
  }

  private void signal(String id, String signal) {
    run("kill", "-" + signal, Long.toString(pid(id)));
  }

  private static void run(String... command) {
    try {
      int status = new ProcessBuilder(command).inheritIO().start().waitFor();
      if (status != 0) {
        throw new IllegalStateException("%s ended with %d".formatted(String.join(" ", command), status));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Restarts dead nodes with their original command lines. Does not wait until they are ready. */
  public void restart(Collection<String> ids) {
    ids.forEach(id -> restartBehind(id, List.of()));
  }

  /** Restarts a dead node through a program that replaces itself with the rest of its arguments. */
  public void restartBehind(String id, List<String> prefix) {
    Node dead = nodes.get(id);
    List<String> command = new ArrayList<>(prefix);
    command.addAll(dead.command());
    try {
      Process process = new ProcessBuilder(command).directory(folder.getParent().toFile()).redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("logs").resolve(id + ".out").toFile())).start();
      nodes.put(id, new Node(process.toHandle(), dead.url(), dead.command()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void restart(String id) {
    restart(List.of(id));
  }

  /** Restarts a dead node with one more setting, which also applies after later restarts. */
  public void restartWith(String id, String setting) {
    Node dead = nodes.get(id);
    List<String> command = new ArrayList<>(dead.command());
    command.add("-D" + setting);
    nodes.put(id, new Node(dead.process(), dead.url(), command));
    restart(id);
  }

  /** Waits until these nodes know the leaders of all their groups. */
  public void awaitReady(Collection<String> ids) {
    for (String id : ids) {
      Await.until(id + " is ready", () -> get(id, "/readyz").statusCode() == 200);
    }
  }

  /** Waits until the node stops answering requests, although its process is still running. */
  public void awaitSilence(String id) {
    Await.until(id + " no longer answers", () -> isSilent(id));
  }

  private boolean isSilent(String id) {
    try {
      return get(id, "/livez").statusCode() != 200;
    } catch (IOException _) {
      return true;
    }
  }

  /** The group's leader: the replica that leads in the highest term, according to the running nodes. */
  public String leader(String groupId) {
    return Await.value("a leader of " + groupId, () -> aliveIds().stream().flatMap(id -> group(id, groupId).stream())
        .filter(group -> aliveIds().contains(group.path("leader").asString("")))
        .max((a, b) -> Long.compare(a.path("term").asLong(), b.path("term").asLong()))
        .map(group -> group.path("leader").asString()));
  }

  /** Any node that does not lead the group. */
  public String follower(String groupId) {
    String leader = leader(groupId);
    return aliveIds().stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();
  }

  public List<String> aliveIds() {
    return nodes.entrySet().stream().filter(node -> node.getValue().process().isAlive()).map(Map.Entry::getKey).toList();
  }

  /** The status that the group's replica on this node reports. Empty if the node does not answer. */
  public Optional<JsonNode> replica(String groupId, String id) {
    return group(id, groupId).flatMap(group -> {
      for (JsonNode replica : group.path("replicas")) {
        if (replica.path("node").asString().equals(id)) {
          return Optional.of(replica);
        }
      }
      return Optional.empty();
    });
  }

  /** A number from the status of the group's replica on this node. */
  public long replicaNumber(String groupId, String id, String field) {
    return Await.value("%s of %s on %s".formatted(field, groupId, id), () -> replica(groupId, id)).path(field).asLong();
  }

  /** Waits until the node's replica has applied everything that any replica has committed so far. A follower may be ahead of its leader. */
  public void awaitCaughtUp(String groupId, String id) {
    long commitIndex = Await.value("the status of " + groupId, () -> group(leader(groupId), groupId))
        .findValues("commitIndex").stream().mapToLong(JsonNode::asLong).max().orElseThrow();
    Await.until("%s of %s has applied %d".formatted(id, groupId, commitIndex),
        () -> replica(groupId, id).orElseThrow().path("lastApplied").asLong() >= commitIndex);
  }

  private Optional<JsonNode> group(String askedId, String groupId) {
    try {
      HttpResponse<String> response = get(askedId, "/v1/groups/" + groupId);
      return response.statusCode() == 200 ? Optional.of(JSON.readTree(response.body())) : Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  public HttpResponse<String> get(String id, String path) throws IOException {
    return send(request(id, path).timeout(PATIENCE).build(), "");
  }

  /** Sends a JSON body. The time limit is long, because a node answers an administrative request only when the change is done. */
  public HttpResponse<String> sendJson(String id, String method, String path, String body, String... headers) throws IOException {
    HttpRequest.Builder request = request(id, path).timeout(Await.LIMIT).header("Content-Type", "application/json")
        .method(method, HttpRequest.BodyPublishers.ofString(body));
    return send((headers.length == 0 ? request : request.headers(headers)).build(), body);
  }

  /** Sends JSON with single quotes to a running node, and checks the status. Retries after a 503, which an election on a busy machine may cause. */
  public JsonNode expect(int status, String method, String path, String body) throws IOException {
    HttpResponse<String> response = Await.value("an answer to %s %s".formatted(method, path),
        () -> Optional.of(sendJson(aliveIds().getFirst(), method, path, body.replace('\'', '"'))).filter(answer -> answer.statusCode() != 503));
    assertThat(response.statusCode()).as("%s %s: %s", method, path, response.body()).isEqualTo(status);
    return JSON.readTree(response.body());
  }

  /**
   * Repeats an operator's request until the change is done. On a busy machine the cluster may refuse or cancel a change,
   * because a replica has not answered in time. The JSON has single quotes.
   */
  public void complete(String id, String method, String path, String body) {
    Await.until("%s %s is done".formatted(method, path), () -> {
      HttpResponse<String> answer = sendJson(id, method, path, body.replace('\'', '"'));
      if (answer.statusCode() != 200) {
        throw new IOException(answer.statusCode() + " " + answer.body());
      }
      return true;
    });
  }

  /** A request with the node's local token. */
  public HttpRequest.Builder request(String id, String path) {
    return LocalTokens.request(url(id).resolve(path), folder.resolve(id));
  }

  private HttpResponse<String> send(HttpRequest request, String body) throws IOException {
    try {
      return ApiContract.checked(http.send(request, HttpResponse.BodyHandlers.ofString()), body);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /**
   * Finds consecutive free ports and returns the first. These ports, and the remoting ports that {@code up} derives from them, are below the
   * range that systems use for outgoing connections. Otherwise such a connection could use one of them by chance.
   */
  public static int freePorts(int count) {
    return Await.value(count + " free ports", () -> {
      int first = FIRST_PORT + PORTS_GIVEN_OUT.getAndAdd(count + SPARE_PORTS) % (LAST_PORT - FIRST_PORT - count);
      for (int port = first; port < first + count; port++) {
        new ServerSocket(port).close();
      }
      return Optional.of(first);
    });
  }

  /** Kills all nodes. Their data is deleted with the folder. */
  @Override
  public void close() {
    for (Node node : nodes.values()) {
      node.process().destroyForcibly();
    }
    nodes.values().forEach(node -> node.process().onExit().join());
    http.shutdownNow();
  }
}
