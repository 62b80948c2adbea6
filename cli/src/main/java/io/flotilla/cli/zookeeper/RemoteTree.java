package io.flotilla.cli.zookeeper;

import io.flotilla.backup.calls.TreeCalls;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.ImportRequests;
import io.flotilla.zookeeper.transfer.ZnodeLimits;
import io.flotilla.zookeeper.tree.Tally;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import tools.jackson.databind.JsonNode;

/** The routes under {@code /v1/zookeeper/import}. */
public final class RemoteTree implements TreeCalls {
  private static final String PATH = "/v1/zookeeper/import";

  private final ImportRequests requests;

  public RemoteTree(EndpointOptions options, PrintWriter err) throws IOException {
    this.requests = new ImportRequests(PATH, options, err);
  }

  @Override
  public State state(String otherwise) throws IOException {
    return stateOf(requests.state("the cluster has no ZooKeeper tree; "
        + "run 'flotilla down' and 'flotilla up --zookeeper', or restart the nodes with flotilla.zookeeper.port" + otherwise));
  }

  /** The request names its attempt. Otherwise a stalled node could begin another one later, and drop the pages of this one. */
  @Override
  public long begin() throws IOException {
    State seen = state("");
    long nonce = ThreadLocalRandom.current().nextLong(1L << 53);
    Request request = Request.of("POST", "%s?attempt=%s&zxid=%s&nonce=%s".formatted(PATH, seen.attempt() + 1, seen.zxid(), nonce));
    return stateOf(requests.send(request)).attempt();
  }

  /** Returns the number of the attempt. Clients go on meanwhile. */
  long beginSubtree(String target) throws IOException {
    Request request = Request.json("POST", "%s/%s/subtree".formatted(PATH, state("").attempt() + 1),
        Map.of("target", target, "nonce", ThreadLocalRandom.current().nextLong(1L << 53)));
    return stateOf(requests.send(request)).attempt();
  }

  @Override
  public void load(long attempt, long after, byte[] lines) throws IOException {
    requests.load(attempt, "znodes", after, lines);
  }

  @Override
  public long finish(long attempt, Tally sent, long zxid) throws IOException {
    return stateOf(requests.finish(attempt, Map.of("znodes", sent.znodes(), "checksum", sent.checksum(), "zxid", zxid))).zxid();
  }

  @Override
  public boolean giveUp(long attempt) throws IOException {
    return requests.giveUp(attempt);
  }

  private static State stateOf(JsonNode state) {
    long maxDataBytes = state.path("maxDataBytes").asLong();
    return new State(state.path("attempt").asLong(), state.path("phase").asString(),
        new Tally(state.path("znodes").asLong(), state.path("checksum").asString()), state.path("zxid").asLong(),
        Optional.ofNullable(state.path("whyUsed").stringValue(null)),
        new ZnodeLimits(maxDataBytes, state.path("maxZnodeBytes").asLong(), state.path("maxAnswerBytes").asLong(maxDataBytes)),
        state.path("containerDelayMillis").asLong());
  }
}
