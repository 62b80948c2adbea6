package io.flotilla.cli.etcd;

import io.flotilla.backup.calls.EtcdCalls;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.ImportRequests;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import tools.jackson.databind.JsonNode;

/** The routes under {@code /v1/etcd/import}. */
public final class RemoteEtcd implements EtcdCalls {
  private static final String PATH = "/v1/etcd/import";

  private final ImportRequests requests;

  public RemoteEtcd(EndpointOptions options, PrintWriter err) throws IOException {
    this.requests = new ImportRequests(PATH, options, err);
  }

  @Override
  public ImportState state(String otherwise) throws IOException {
    return stateOf(requests.state("the cluster does not serve etcd's clients; "
        + "run 'flotilla down' and 'flotilla up --etcd', or restart the nodes with flotilla.etcd.port" + otherwise));
  }

  @Override
  public ImportState begin(ImportState seen, String source) throws IOException {
    long attempt = ThreadLocalRandom.current().nextLong(1, 1L << 53);
    Request request = Request.json("PUT", PATH + "/" + attempt, Map.of("revision", seen.revision(), "source", source));
    return stateOf(requests.send(request));
  }

  @Override
  public void load(long attempt, long after, byte[] lines) throws IOException {
    requests.load(attempt, "items", after, lines);
  }

  @Override
  public long finish(long attempt, long items, long revision) throws IOException {
    return stateOf(requests.finish(attempt, Map.of("items", items, "revision", revision))).revision();
  }

  @Override
  public boolean giveUp(long attempt) throws IOException {
    return requests.giveUp(attempt);
  }

  private static ImportState stateOf(JsonNode state) {
    return new ImportState(state.path("attempt").asLong(), state.path("source").asString(), state.path("phase").asString(),
        state.path("revision").asLong(), state.path("keys").asLong(), state.path("leases").asLong(),
        state.path("maxPageBytes").asLong());
  }
}
