package io.flotilla.cli.zookeeper;

import io.flotilla.backup.calls.TreeCalls;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.Retries;
import io.flotilla.work.CommandFailedException;
import io.flotilla.zookeeper.transfer.ZnodeLimits;
import io.flotilla.zookeeper.tree.Tally;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import tools.jackson.databind.JsonNode;

/** The routes under {@code /v1/zookeeper/import}. Each request is safe to repeat. */
public final class RemoteTree implements TreeCalls {
  private static final String PATH = "/v1/zookeeper/import";
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(50);
  /** After a failure or Ctrl-C, the user must not wait for long. */
  private static final Duration GIVE_UP_LIMIT = Duration.ofSeconds(5);

  private final Retries nodes;
  private final Retries nodesInHaste;

  public RemoteTree(EndpointOptions options, PrintWriter err) throws IOException {
    Endpoints endpoints = options.open(ANSWER_LIMIT);
    this.nodes = new Retries(endpoints, Retries.USUAL_LIMIT, err);
    this.nodesInHaste = new Retries(endpoints.withTimeout(GIVE_UP_LIMIT), GIVE_UP_LIMIT, err);
  }

  @Override
  public State state(String otherwise) throws IOException {
    Endpoints.Answer answer = nodes.send(Request.get(PATH));
    if (answer.status() == HttpURLConnection.HTTP_NOT_FOUND) {
      throw new CommandFailedException("the cluster has no ZooKeeper tree; "
          + "run 'flotilla down' and 'flotilla up --zookeeper', or restart the nodes with flotilla.zookeeper.port" + otherwise);
    }
    return stateOf(answer);
  }

  /** The request names its attempt. Otherwise a stalled node could begin another one later, and drop the pages of this one. */
  @Override
  public long begin() throws IOException {
    State seen = state("");
    long nonce = ThreadLocalRandom.current().nextLong(1L << 53);
    Endpoints.Answer answer =
        nodes.send(Request.of("POST", "%s?attempt=%s&zxid=%s&nonce=%s".formatted(PATH, seen.attempt() + 1, seen.zxid(), nonce)));
    return stateOf(answer).attempt();
  }

  /** Returns the number of the attempt. Clients go on meanwhile. */
  long beginSubtree(String target) throws IOException {
    Endpoints.Answer answer = nodes.send(Request.json("POST", "%s/%s/subtree".formatted(PATH, state("").attempt() + 1),
        Map.of("target", target, "nonce", ThreadLocalRandom.current().nextLong(1L << 53))));
    return stateOf(answer).attempt();
  }

  @Override
  public void load(long attempt, long after, byte[] lines) throws IOException {
    String path = "%s/%s/znodes?after=%s".formatted(PATH, attempt, after);
    Endpoints.ok(nodes.send(new Request("POST", path, Map.of("Content-Type", "application/octet-stream"), lines)));
  }

  @Override
  public long finish(long attempt, Tally sent, long zxid) throws IOException {
    return stateOf(nodes.send(Request.json("POST", "%s/%s/finish".formatted(PATH, attempt),
        Map.of("znodes", sent.znodes(), "checksum", sent.checksum(), "zxid", zxid)))).zxid();
  }

  @Override
  public boolean giveUp(long attempt) throws IOException {
    return stateOf(nodesInHaste.send(Request.of("DELETE", PATH + "/" + attempt))).attempt() == attempt;
  }

  private static State stateOf(Endpoints.Answer answer) throws IOException {
    JsonNode state = Endpoints.ok(answer);
    long maxDataBytes = state.path("maxDataBytes").asLong();
    return new State(state.path("attempt").asLong(), state.path("phase").asString(),
        new Tally(state.path("znodes").asLong(), state.path("checksum").asString()), state.path("zxid").asLong(),
        Optional.ofNullable(state.path("whyUsed").stringValue(null)),
        new ZnodeLimits(maxDataBytes, state.path("maxZnodeBytes").asLong(), state.path("maxAnswerBytes").asLong(maxDataBytes)),
        state.path("containerDelayMillis").asLong());
  }
}
