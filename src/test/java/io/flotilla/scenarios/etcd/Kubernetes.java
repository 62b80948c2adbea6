package io.flotilla.scenarios.etcd;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.testing.Authority;
import io.flotilla.tls.TlsFiles;
import io.flotilla.tls.TlsSettings;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** kube-apiserver and kube-controller-manager on loopback, with a client. Its JSON has single quotes. */
final class Kubernetes implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String TOKEN = "only-for-this-test";

  private final Path folder;
  private final int port = LocalCluster.freePorts(1);
  private final Authority authority;
  private final TlsSettings tls;
  private final HttpClient http;
  private final List<Process> processes = new ArrayList<>();

  Kubernetes(Path folder) throws IOException, InterruptedException {
    this.folder = folder;
    authority = Authority.create(folder);
    tls = authority.issue("api", "localhost");
    authority.run("openssl genrsa -out accounts.key 2048");
    Files.writeString(folder.resolve("tokens.csv"), TOKEN + ",admin,1,system:masters\n");
    Files.writeString(folder.resolve("kubeconfig"), """
        {'apiVersion':'v1','kind':'Config','current-context':'c','contexts':[{'name':'c','context':{'cluster':'c','user':'u'}}],
        'clusters':[{'name':'c','cluster':{'server':'https://localhost:%d','certificate-authority':'%s'}}],
        'users':[{'name':'u','user':{'token':'%s'}}]}""".formatted(port, authority.certificate(), TOKEN).replace('\'', '"'));
    http = HttpClient.newBuilder()
        .sslContext(new TlsFiles(new TlsSettings("", "", authority.certificate(), false)).context()).build();
  }

  void start(String etcdUrls) throws IOException {
    start(etcdUrls, Duration.ofSeconds(20));
  }

  /** Returns once the server is ready. */
  void start(String etcdUrls, Duration compactionInterval) throws IOException {
    run("kube-apiserver", "--etcd-servers=" + etcdUrls, "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1",
        "--secure-port=" + port,
        "--endpoint-reconciler-type=none", "--tls-cert-file=" + tls.certificate(), "--tls-private-key-file=" + tls.key(),
        "--service-account-key-file=accounts.key", "--service-account-signing-key-file=accounts.key",
        "--service-account-issuer=test",
        "--service-cluster-ip-range=10.0.0.0/24", "--token-auth-file=tokens.csv", "--authorization-mode=RBAC",
        "--etcd-compaction-interval=" + compactionInterval.toSeconds() + "s");
    Await.until("the API server is ready", () -> send("GET", "/readyz", "").statusCode() == 200);
    run("kube-controller-manager", "--kubeconfig=kubeconfig", "--secure-port=0", "--leader-elect=false",
        "--controllers=deployment,replicaset,serviceaccount,garbagecollector");
  }

  private void run(String... command) throws IOException {
    processes.add(new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve(command[0] + ".log").toFile())).start());
  }

  void stop() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
    processes.clear();
  }

  HttpResponse<String> send(String method, String path, String body) throws IOException, InterruptedException {
    return http.send(request(path).header("Content-Type", method.equals("PATCH") ? "application/merge-patch+json" : "application/json")
        .timeout(Await.LIMIT).method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))).build(),
            HttpResponse.BodyHandlers.ofString());
  }

  /** Repeats a request until it has succeeded. A creation whose answer was lost then meets its own object. */
  JsonNode complete(String method, String path, String body) {
    return Await.value(method + " " + path, () -> {
      HttpResponse<String> response = send(method, path, body);
      if (response.statusCode() >= 300 && !(method.equals("POST") && response.statusCode() == 409)) {
        throw new IOException(response.body());
      }
      return Optional.of(JSON.readTree(response.body()));
    });
  }

  /** Collects the events of one watch, which is never repeated. */
  List<JsonNode> watch(String path) {
    List<JsonNode> events = new CopyOnWriteArrayList<>();
    var _ = http.sendAsync(request(path).build(), HttpResponse.BodyHandlers.ofLines())
        .thenAcceptAsync(response -> response.body().map(Messages::parse).forEach(events::add), Thread::startVirtualThread);
    return events;
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("https://localhost:" + port + path))
        .header("Authorization", "Bearer " + TOKEN);
  }

  @Override
  public void close() {
    stop();
    http.shutdownNow();
  }
}
