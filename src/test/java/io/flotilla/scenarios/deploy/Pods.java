package io.flotilla.scenarios.deploy;

import static org.junit.jupiter.api.Assumptions.abort;

import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.Probe;
import io.flotilla.node.LocalToken;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Installation;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Runs the pods of the StatefulSet and their probes. A file of hosts stands for the cluster's DNS. */
final class Pods implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(50);
  /** Relative to a pod's volume, because JVM options cannot have a path with spaces. */
  private static final String JVM_OPTIONS = "-Xmx256m -Djdk.net.hosts.file=../hosts";

  private final Manifests manifests = Manifests.parse(Manifests.text());
  private final io.fabric8.kubernetes.api.model.Container spec = manifests.pod().getContainers().getFirst();
  private final Installation installation;
  private final Path folder;
  private final Secret secret;
  private final HttpClient http;
  private final List<Container> pods = new ArrayList<>();

  /** {@code folder} is that of the installation. */
  Pods(Installation installation, Path folder) throws IOException, InterruptedException {
    try {
      new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.11")).close();
    } catch (BindException _) {
      abort("needs more loopback addresses than 127.0.0.1");
    }
    this.installation = installation;
    this.folder = folder;
    secret = Secret.create(folder);
    http = secret.newClient();
    publishNames();
  }

  /** Starts the pods at 127.0.0.11 and the next addresses. Their names do not resolve yet. */
  List<Container> startAll() throws IOException, InterruptedException {
    int port = LocalCluster.freePorts(4);
    for (int number = 0; number < manifests.podNames().size(); number++) {
      pods.add(start(number,
          new Container.Place(installation, installation.newWorkingFolder(), secret.folder(),
              "127.0.0.1" + (number + 1), port)));
    }
    return List.copyOf(pods);
  }

  private Container start(int number, Container.Place place) throws IOException {
    return new Container(place, manifests.environmentOf(manifests.podNames().get(number)), JVM_OPTIONS, spec.getArgs());
  }

  /** Kills a pod, and starts it with the same volume at another address. DNS has the old one until the new pod runs. */
  Container move(int number, String address) throws IOException {
    pods.get(number).close();
    pods.set(number, start(number, pods.get(number).place().withAddress(address)));
    awaitAlive(pods.get(number));
    publishNames();
    return pods.get(number);
  }

  void publishNames() throws IOException {
    List<String> lines = new ArrayList<>(List.of("127.0.0.1 localhost"));
    for (int number = 0; number < pods.size(); number++) {
      lines.add(pods.get(number).place().address() + " " + manifests.hostOf(manifests.podNames().get(number)));
    }
    Path next = Files.write(folder.resolve("hosts.next"), lines);
    next.toFile().setReadable(true, false);
    Files.move(next, folder.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
  }

  void awaitAlive(Container pod) {
    Await.until(pod.place().address() + " is alive",
        () -> passes(pod, spec.getStartupProbe()) && passes(pod, spec.getLivenessProbe()));
  }

  void awaitReady(Container pod) {
    Await.until(pod.place().address() + " is ready", () -> isReady(pod));
  }

  boolean isReady(Container pod) throws IOException, InterruptedException {
    return passes(pod, spec.getReadinessProbe());
  }

  private boolean passes(Container pod, Probe probe) throws IOException, InterruptedException {
    HTTPGetAction get = probe.getHttpGet();
    int port = spec.getPorts().stream().filter(named -> named.getName().equals(get.getPort().getStrVal()))
        .findFirst().orElseThrow().getContainerPort();
    String url = "%s://0.0.0.0:%d%s".formatted(get.getScheme().toLowerCase(Locale.ROOT), port, get.getPath());
    return send(HttpRequest.newBuilder(URI.create(pod.local(url)))).statusCode() == 200;
  }

  /** Repeats a request with the pod's local token until it succeeds, and returns the body. A repeated job gets 409. */
  String expect(Container pod, String method, String path, String body) {
    return Await.value("%s %s at %s".formatted(method, path, pod.place().address()), () -> {
      String token = Files.readString(pod.place().volume().resolve("data").resolve(LocalToken.FILE)).strip();
      HttpResponse<String> answer = send(HttpRequest.newBuilder(URI.create(pod.local("https://0.0.0.0:8080") + path))
          .headers("Authorization", "Bearer " + token, "Content-Type", "application/json")
          .method(method, HttpRequest.BodyPublishers.ofString(body)));
      if (!List.of(200, 202, 409).contains(answer.statusCode())) {
        throw new IOException(answer.statusCode() + " " + answer.body());
      }
      return Optional.of(answer.body());
    });
  }

  private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
    return http.send(request.timeout(PATIENCE).build(), HttpResponse.BodyHandlers.ofString());
  }

  @Override
  public void close() {
    pods.forEach(Container::close);
    http.shutdownNow();
  }
}
