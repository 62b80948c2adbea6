package io.flotilla.soak.host;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three hosts that are always members, and a fourth that joins and leaves. */
public final class Cluster {
  public static final List<String> PERMANENT = List.of("n1", "n2", "n3");
  private static final int HOSTS = 4;
  private static final Duration START_LIMIT = Duration.ofMinutes(2);

  private enum Start { BOOTSTRAP, JOIN, RESTORE }

  private final Setup setup;
  private final Certificates certificates;
  private final List<Host> hosts = new ArrayList<>();
  private final HttpClient probes;
  private boolean hasFourth;
  private boolean isFourthLeaving;

  public Cluster(Setup setup) throws IOException, InterruptedException, GeneralSecurityException {
    this.setup = setup;
    try (InputStream configuration = Cluster.class.getResourceAsStream("node.conf")) {
      Files.copy(configuration, setup.nodeConfiguration());
    }
    List<String> addresses = IntStream.rangeClosed(1, HOSTS).mapToObj(Network::addressOf).toList();
    certificates = Certificates.create(setup.work().resolve("certificates"), addresses, setup.faketime());
    Network.createBridge(setup);
    for (int number = 1; number <= HOSTS; number++) {
      hosts.add(Host.create(number, setup, certificates));
    }
    probes = certificates.httpClient();
  }

  public Certificates certificates() {
    return certificates;
  }

  public Host host(String name) {
    return hosts.stream().filter(host -> host.name().equals(name)).findFirst().orElseThrow();
  }

  public List<Host> hosts() {
    return List.copyOf(hosts);
  }

  public List<Host> permanent() {
    return PERMANENT.stream().map(this::host).toList();
  }

  public Host fourth() {
    return hosts.getLast();
  }

  public List<Host> members() {
    return hasFourth ? hosts() : permanent();
  }

  public void bootstrapWithFormerRelease() throws IOException, InterruptedException, TimeoutException {
    for (Host host : permanent()) {
      host.node().install(setup.former());
      start(host, Start.BOOTSTRAP);
    }
    awaitReady();
  }

  /** Restarts a node with the archive under test, as the manual describes it. */
  public void upgrade(Host host) throws IOException, InterruptedException, TimeoutException {
    host.node().stop();
    host.node().install(setup.current());
    start(host, Start.JOIN);
    awaitReady();
  }

  public void startStoppedNodes() throws IOException {
    for (Host host : members()) {
      start(host, Start.JOIN);
    }
  }

  public void addFourth() throws IOException {
    hasFourth = true;
    start(fourth(), Start.JOIN);
  }

  /** A removed node is not ready, so its probe no longer counts. */
  public void expectFourthToLeave() {
    isFourthLeaving = true;
  }

  /** Call this after the operator has removed the node. */
  public void retireFourth() throws IOException, InterruptedException, TimeoutException {
    hasFourth = false;
    isFourthLeaving = false;
    fourth().node().stop();
    fourth().disk().replace();
  }

  /** Destroys all data, and starts a new cluster that waits for a restore. */
  public void replaceWithEmptyCluster() throws IOException, InterruptedException, TimeoutException {
    for (Host host : members()) {
      host.node().kill();
      host.disk().replace();
    }
    hasFourth = false;
    for (Host host : permanent()) {
      start(host, Start.RESTORE);
    }
    Time.await("the new nodes to start", START_LIMIT, () -> allPass("/livez"));
  }

  public void awaitReady() throws IOException, InterruptedException, TimeoutException {
    Time.await("all nodes to be ready", START_LIMIT, () -> allPass("/readyz"));
  }

  /**
   * The members that are not ready, each with its answer. A drain may begin only after the fault, and has its own time limit. Meanwhile the
   * other nodes copy its replicas, so they need only be ready for traffic.
   */
  public List<String> unready() throws InterruptedException {
    return failing(isFourthLeaving ? "/readyz/traffic" : "/readyz");
  }

  /** Whether {@code /readyz} refuses, and names a stall as a reason. */
  public boolean reportsStall(Host host) throws InterruptedException {
    return ask(host, "/readyz").filter(answer -> answer.statusCode() == 503 && answer.body().contains("stalled")).isPresent();
  }

  /** The node's metrics, if it answers. */
  public Optional<String> scrape(Host host, String token) throws InterruptedException {
    return send(requestTo(host, "/metrics").header("Authorization", "Bearer " + token).build()).map(HttpResponse::body);
  }

  private boolean allPass(String probe) throws IOException, InterruptedException {
    for (Host host : members()) {
      if (host.node().unexpectedExit().isPresent()) {
        throw new IOException("%s has ended with the status %d; see its log".formatted(host, host.node().unexpectedExit().getAsInt()));
      }
    }
    return failing(probe).isEmpty();
  }

  private List<String> failing(String probe) throws InterruptedException {
    List<String> failing = new ArrayList<>();
    for (Host host : isFourthLeaving ? permanent() : members()) {
      Optional<HttpResponse<String>> answer = ask(host, probe);
      if (answer.isEmpty() || answer.get().statusCode() != 200) {
        failing.add(host + ": " + answer.map(HttpResponse::body).orElse("no answer"));
      }
    }
    return failing;
  }

  private Optional<HttpResponse<String>> ask(Host host, String probe) throws InterruptedException {
    return send(requestTo(host, probe).build());
  }

  private static HttpRequest.Builder requestTo(Host host, String path) {
    return HttpRequest.newBuilder(URI.create(host.url() + path)).timeout(Duration.ofSeconds(3));
  }

  private Optional<HttpResponse<String>> send(HttpRequest request) throws InterruptedException {
    try {
      return Optional.of(probes.send(request, HttpResponse.BodyHandlers.ofString()));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private void start(Host host, Start start) throws IOException {
    host.node().start(Map.of(
        "FLOTILLA_CLUSTER_INITIAL_NODES",
        permanent().stream().map(first -> first.name() + "=" + first.address() + ":7355").collect(Collectors.joining(",")),
        "FLOTILLA_CLUSTER_BOOTSTRAP", start == Start.JOIN ? "off" : "on",
        "FLOTILLA_CLUSTER_AWAIT_RESTORE", start == Start.RESTORE ? "on" : "off"));
  }
}
