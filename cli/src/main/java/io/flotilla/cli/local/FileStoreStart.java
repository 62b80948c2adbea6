package io.flotilla.cli.local;

import io.flotilla.cli.common.AdminRequests;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.LocalNode;
import io.flotilla.node.NodeIds;
import io.flotilla.signer.ClientKey;
import io.flotilla.signer.RequestSigner;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Pause;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** The last step of {@code up} for a cluster with files: provides a key, and waits until every node can serve it. */
final class FileStoreStart {
  private static final String NAME = "s3";
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(20);
  private static final Duration LOOK_AGAIN = Duration.ofMillis(100);

  /** Throws for as long as the cluster is not ready for it. */
  private interface Attempt<T> {
    T run() throws IOException, InterruptedException;
  }

  private final Path folder;
  private final KeyFile file;
  private final List<LocalNode> serving;
  private final List<String> others;
  private final Consumer<String> tell;

  FileStoreStart(Path folder, List<LocalNode> running, Consumer<String> tell) {
    this.folder = folder;
    this.file = KeyFile.in(folder);
    this.serving = running.stream().filter(node -> !node.entry().s3().isEmpty()).sorted(Comparator.comparing(LocalNode::id)).toList();
    this.others = running.stream().filter(node -> !serving.contains(node)).map(LocalNode::id)
        .filter(id -> !NodeIds.isWitness(id)).sorted().toList();
    this.tell = tell;
  }

  static Optional<String> describe(List<String> endpoints) {
    return endpoints.isEmpty() ? Optional.empty() : Optional.of("S3 clients connect to " + String.join(", ", endpoints));
  }

  /**
   * Returns the lines that tell how clients connect.
   *
   * @param isAskedFor whether the command names the file store. Otherwise it does not undo the revocation of the key
   */
  List<String> finish(boolean isAskedFor) throws IOException, InterruptedException {
    if (!others.isEmpty()) {
      reportOthers(isAskedFor);
      return List.of();
    }
    for (LocalNode node : serving) {
      repeat(() -> statusWithAllPorts(node));
    }
    List<String> lines = new ArrayList<>();
    describe(serving.stream().map(node -> node.entry().s3()).toList()).ifPresent(lines::add);
    provideKey(isAskedFor).ifPresent(key -> lines.add("Their key %s and its secret are in %s".formatted(key.id(), file.path())));
    return List.copyOf(lines);
  }

  private void reportOthers(boolean isFailure) {
    String text = "Files are still off on %s. The setting is saved; run 'down' and then 'up' to apply it."
        .formatted(String.join(", ", others));
    if (isFailure) {
      throw new CommandFailedException(text);
    }
    tell.accept(text);
  }

  /**
   * A node that lacks the chunk port of another would store the first objects with too few copies. Each node is asked itself,
   * because it then reads the latest ports, and tries each of them.
   */
  private JsonNode statusWithAllPorts(LocalNode asked) throws IOException {
    JsonNode status = ask(List.of(asked), Request.get(AdminRequests.path("files")));
    List<String> reached = status.path("nodes").valueStream().filter(node -> node.hasNonNull("report"))
        .map(node -> node.path("id").asString()).toList();
    for (LocalNode other : serving) {
      if (!reached.contains(other.id())) {
        throw new IOException("%s has not reached the chunk port of %s yet".formatted(asked.id(), other.id()));
      }
    }
    return status;
  }

  private Optional<ClientKey> provideKey(boolean mayReplace) throws IOException, InterruptedException {
    Optional<ClientKey> saved = file.read();
    if (saved.isPresent() && isAccepted(saved.get())) {
      return saved;
    }
    if (saved.isPresent() && !mayReplace) {
      tell.accept("The cluster no longer accepts the key in %s. 'up --files' creates a new one.".formatted(file.path()));
      return Optional.empty();
    }
    ClientKey key = repeat(this::createKey);
    file.write(key).ifPresent(former ->
        tell.accept("The cluster no longer accepts the saved key, so there is a new one. The former file is now " + former));
    if (!isAccepted(key)) {
      throw new CommandFailedException("a node refuses the new key %s; the logs are in %s".formatted(key.id(), folder.resolve("logs")));
    }
    return Optional.of(key);
  }

  /** An existing name keeps its permissions, because an operator may have chosen them. */
  private ClientKey createKey() throws IOException {
    String path = AdminRequests.path("access", NAME);
    if (ask(serving, Request.get(AdminRequests.path("access"))).findValuesAsString("name").contains(NAME)) {
      tell.accept("The user %s gets a new key. It keeps its permissions and its other keys; 'access list' shows them.".formatted(NAME));
    } else {
      ask(serving, Request.json("PUT", path, Map.of("write", List.of("s3://"))));
    }
    JsonNode created = ask(serving, Request.json("POST", path + "/s3-keys", Map.of()));
    return new ClientKey(created.path("id").asString(), created.path("secret").asString());
  }

  private JsonNode ask(List<LocalNode> nodes, Request request) throws IOException {
    Endpoints.Answer answer = Endpoints.ofLocal(nodes, ANSWER_LIMIT, folder).send(request);
    if (answer.status() >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
      throw new IOException(answer.problem());
    }
    return Endpoints.ok(answer);
  }

  private boolean isAccepted(ClientKey key) throws InterruptedException {
    RequestSigner signer = new RequestSigner(key, "us-east-1");
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      for (LocalNode node : serving) {
        if (!repeat(() -> listsBuckets(http, signer, URI.create(node.entry().s3())))) {
          return false;
        }
      }
      return true;
    }
  }

  private static boolean listsBuckets(HttpClient http, RequestSigner signer, URI endpoint) throws IOException, InterruptedException {
    HttpRequest request = signer.newRequest("GET", endpoint, "/", Map.of(), RequestSigner.UNSIGNED_PAYLOAD).timeout(ANSWER_LIMIT).build();
    int status;
    try {
      status = http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    } catch (IOException silence) {
      throw new IOException(endpoint + " does not respond", silence);
    }
    if (status != HttpURLConnection.HTTP_OK && status != HttpURLConnection.HTTP_FORBIDDEN) {
      throw new IOException("%s returns status %d".formatted(endpoint, status));
    }
    return status == HttpURLConnection.HTTP_OK;
  }

  private <T> T repeat(Attempt<T> attempt) throws InterruptedException {
    long deadline = System.nanoTime() + LIMIT.toNanos();
    for (boolean isFirst = true;; isFirst = false) {
      try {
        return attempt.run();
      } catch (IOException notYet) {
        if (System.nanoTime() - deadline > 0) {
          throw new CommandFailedException("the file store is not ready after %d s: %s. The nodes are still running; their logs are in %s"
              .formatted(LIMIT.toSeconds(), notYet.getMessage(), folder.resolve("logs")), notYet);
        }
        if (isFirst) {
          tell.accept("waiting: " + notYet.getMessage());
        }
        Pause.of(LOOK_AGAIN);
      }
    }
  }
}
