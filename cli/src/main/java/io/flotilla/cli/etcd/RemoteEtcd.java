package io.flotilla.cli.etcd;

import io.flotilla.backup.calls.EtcdCalls;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.Retries;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import tools.jackson.databind.JsonNode;

/** The routes under {@code /v1/etcd/import}. Each request is safe to repeat. */
public final class RemoteEtcd implements EtcdCalls {
  private static final String PATH = "/v1/etcd/import";
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(50);
  /** After a failure or Ctrl-C, the user must not wait for long. */
  private static final Duration GIVE_UP_LIMIT = Duration.ofSeconds(5);

  private final Retries nodes;
  private final Retries nodesInHaste;

  public RemoteEtcd(EndpointOptions options, PrintWriter err) throws IOException {
    Endpoints endpoints = options.open(ANSWER_LIMIT);
    this.nodes = new Retries(endpoints, Retries.USUAL_LIMIT, err);
    this.nodesInHaste = new Retries(endpoints.withTimeout(GIVE_UP_LIMIT), GIVE_UP_LIMIT, err);
  }

  @Override
  public ImportState state(String otherwise) throws IOException {
    Endpoints.Answer answer = nodes.send(Request.get(PATH));
    if (answer.status() == HttpURLConnection.HTTP_NOT_FOUND) {
      throw new CommandFailedException("the cluster does not serve etcd's clients; "
          + "run 'flotilla down' and 'flotilla up --etcd', or restart the nodes with flotilla.etcd.port" + otherwise);
    }
    return stateOf(answer);
  }

  @Override
  public ImportState begin(ImportState seen, String source) throws IOException {
    long attempt = ThreadLocalRandom.current().nextLong(1, 1L << 53);
    Request request = Request.json("PUT", PATH + "/" + attempt, Map.of("revision", seen.revision(), "source", source));
    return stateOf(nodes.send(request));
  }

  @Override
  public void load(long attempt, long after, byte[] lines) throws IOException {
    String path = "%s/%s/items?after=%s".formatted(PATH, attempt, after);
    Endpoints.ok(nodes.send(new Request("POST", path, Map.of("Content-Type", "application/octet-stream"), lines)));
  }

  @Override
  public long finish(long attempt, long items, long revision) throws IOException {
    return stateOf(nodes.send(Request.json("POST", "%s/%s/finish".formatted(PATH, attempt),
        Map.of("items", items, "revision", revision)))).revision();
  }

  @Override
  public boolean giveUp(long attempt) throws IOException {
    return stateOf(nodesInHaste.send(Request.of("DELETE", PATH + "/" + attempt))).attempt() == attempt;
  }

  private static ImportState stateOf(Endpoints.Answer answer) throws IOException {
    JsonNode state = Endpoints.ok(answer);
    return new ImportState(state.path("attempt").asLong(), state.path("source").asString(), state.path("phase").asString(),
        state.path("revision").asLong(), state.path("keys").asLong(), state.path("leases").asLong(),
        state.path("maxPageBytes").asLong());
  }
}
