package io.flotilla.scenarios.cluster;

import io.flotilla.tls.LocalCertificate;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A node that is started by hand, as on a real machine. Between two starts, a test may change its program and its folder. */
public final class NodeProcess implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final Path folder;
  private final String id;
  private final int httpPort;
  private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private Optional<Process> process = Optional.empty();
  private Path log;
  private Path data;

  /** The node uses the port {@code httpPort} and the next one. */
  public NodeProcess(Path folder, String id, int httpPort) {
    this.folder = folder;
    this.id = id;
    this.httpPort = httpPort;
    this.data = folder.resolve(id);
  }

  /** The setting that lists these nodes under {@code flotilla.cluster.KEY}. */
  public static String listed(String key, List<NodeProcess> nodes) {
    return nodes.stream().map(node -> "{ id = %s, host = 127.0.0.1, port = %d }".formatted(node.id, node.httpPort + 1))
        .collect(Collectors.joining(", ", "flotilla.cluster." + key + " = [", "]\n"));
  }

  /** The settings that close the ports between the nodes in this folder, which access control needs. */
  public static String certificateIn(Path folder) throws IOException {
    Path file = folder.resolve(LocalCertificate.FILE);
    if (!Files.exists(file)) {
      LocalCertificate.create(file);
    }
    return "flotilla.remoting.tls { certificate = \"%1$s\", key = \"%1$s\", ca = \"%1$s\" }%n".formatted(file);
  }

  public String id() {
    return id;
  }

  public String url() {
    return "http://127.0.0.1:" + httpPort;
  }

  /** The data folder of its latest start, for the option {@code --data}. */
  public String data() {
    return data.toString();
  }

  /** The address of its actor system. */
  public String address() {
    return "127.0.0.1:" + (httpPort + 1);
  }

  /** Starts the classes under test with the data in {@code data}, below the test's folder. Does not wait. */
  public void start(String data, String config) throws IOException {
    start(Cli.nodeCommand(), data, config);
  }

  /** Like {@link #start(String, String)}, after this command of the shell, such as {@code ulimit -n 1024}. */
  public void startAfter(String shellCommand, String data, String config) throws IOException {
    start(Stream.concat(Stream.of("sh", "-c", shellCommand + " && exec \"$@\"", "sh"), Cli.nodeCommand().stream()).toList(), data, config);
  }

  /** Starts a main class of the tests, which runs a node. */
  public void start(Class<?> main, String data, String config) throws IOException, URISyntaxException {
    List<String> command = new ArrayList<>(Cli.nodeCommand());
    int classPath = command.indexOf("-cp") + 1;
    Path tests = Path.of(main.getProtectionDomain().getCodeSource().getLocation().toURI());
    command.set(classPath, command.get(classPath) + File.pathSeparator + tests);
    command.set(command.indexOf(Program.NODE.mainClass()), main.getName());
    start(command, data, config);
  }

  public void start(Release release, String data, String config) throws IOException {
    start(release.command(Program.NODE), data, config);
  }

  private void start(List<String> program, String data, String config) throws IOException {
    Path file = Files.writeString(Files.createTempFile(folder, id + "-", ".conf"),
        "flotilla { http.port = %d, remoting.port = %d }%n%s".formatted(httpPort, httpPort + 1, config));
    log = Path.of(file.toString().replace(".conf", ".log"));
    List<String> command = new ArrayList<>(program);
    this.data = folder.resolve(data);
    command.addAll(List.of("--id", id, "--config", file.toString(), "--data", data()));
    process = Optional.of(new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start());
  }

  /** Sends SIGTERM, and waits until the node has ended. */
  public void stop() {
    process.ifPresent(Process::destroy);
    awaitExit();
  }

  /** Sends SIGKILL, and waits until the node has ended. */
  public void kill() {
    process.ifPresent(running -> running.destroyForcibly().onExit().join());
  }

  /** Waits until the node has ended, and returns its exit status. */
  public int awaitExit() {
    Await.until(id + " has ended", () -> !process.orElseThrow().isAlive());
    return process.orElseThrow().exitValue();
  }

  /** Everything that the node has printed since its last start. */
  public String log() throws IOException {
    return Files.readString(log);
  }

  public void awaitReady() {
    Await.until(id + " is ready", () -> send("GET", "/readyz", "").statusCode() == 200);
  }

  /** Waits until {@code /readyz} refuses with all of these texts. */
  public void awaitUnready(String... texts) {
    Await.until("%s is unready with %s".formatted(id, List.of(texts)), () -> {
      HttpResponse<String> readiness = send("GET", "/readyz", "");
      if (readiness.statusCode() != 503 || !Arrays.stream(texts).allMatch(readiness.body()::contains)) {
        throw new IOException(readiness.statusCode() + " " + readiness.body());
      }
      return true;
    });
  }

  /** Like {@link #awaitUnready}, and the log has the texts too. */
  public void awaitRefusal(String... texts) {
    Await.until("%s logs %s".formatted(id, List.of(texts)), () -> Arrays.stream(texts).allMatch(log()::contains));
    awaitUnready(texts);
  }

  /** Waits until this node's failure detector has these states, by node. */
  public void awaitStates(Map<String, String> states) {
    Await.until("%s sees %s".formatted(id, states), () -> json("GET", "/v1/cluster", "").path("nodes").valueStream()
        .collect(Collectors.toMap(node -> node.path("id").asString(), node -> node.path("state").asString())).equals(states));
  }

  /** Repeats a request until it succeeds, and returns the body. The request must be safe to repeat. */
  public String expect(String method, String path, String body) {
    return Await.value("%s %s at %s".formatted(method, path, id), () -> {
      HttpResponse<String> answer = send(method, path, body);
      if (answer.statusCode() != 200) {
        throw new IOException(answer.statusCode() + " " + answer.body());
      }
      return Optional.of(answer.body());
    });
  }

  public JsonNode json(String method, String path, String body) throws IOException {
    return JSON.readTree(expect(method, path, body));
  }

  public HttpResponse<String> send(String method, String path, String body) throws IOException, InterruptedException {
    return http.send(LocalTokens.request(URI.create(url() + path), dataAsTheNodeSeesIt()).timeout(PATIENCE).header("Content-Type", "application/json")
        .method(method, HttpRequest.BodyPublishers.ofString(body)).build(), HttpResponse.BodyHandlers.ofString());
  }

  /** The node may have its disk in a mount namespace of its own. */
  private Path dataAsTheNodeSeesIt() {
    return process.map(running -> Path.of("/proc/" + running.pid() + "/root" + data)).filter(Files::exists).orElse(data);
  }

  @Override
  public void close() {
    kill();
    http.shutdownNow();
  }
}
