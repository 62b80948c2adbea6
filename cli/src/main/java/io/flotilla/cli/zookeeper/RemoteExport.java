package io.flotilla.cli.zookeeper;

import io.flotilla.backup.ZnodeLines;
import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.cli.common.Retries;
import io.flotilla.work.CommandFailedException;
import io.flotilla.zookeeper.tree.SavedZnode;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;

/** Reads the znodes of one moment through {@code /v1/zookeeper/export}, each parent before its children. */
final class RemoteExport implements AutoCloseable {
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(50);
  /** After a failure or Ctrl-C, the user must not wait for long. */
  private static final Duration END_LIMIT = Duration.ofSeconds(5);

  private final String path = "/v1/zookeeper/export/" + ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);
  private final Endpoints endpoints;
  private final Retries nodes;
  private final PrintWriter err;
  private OptionalLong zxid = OptionalLong.empty();
  private Map<String, String> position = Map.of();

  RemoteExport(EndpointOptions options, PrintWriter err) throws IOException {
    this.endpoints = options.open(ANSWER_LIMIT);
    this.nodes = new Retries(endpoints, Retries.USUAL_LIMIT, err);
    this.err = err;
  }

  /** Empty after the last page. */
  List<SavedZnode> nextPage() throws IOException {
    Endpoints.Answer answer = nodes.send(Request.json("POST", path, position));
    if (!answer.isOk()) {
      throw new CommandFailedException(answer.problem());
    }
    long moment = Long.parseLong(answer.headers().get("flotilla-zxid"));
    if (zxid.orElse(moment) != moment) {
      throw new CommandFailedException("the tree's new leader has the znodes of another moment; run the export again");
    }
    zxid = OptionalLong.of(moment);
    List<SavedZnode> page = ZnodeLines.read(answer.body());
    if (!page.isEmpty()) {
      position = Map.of("after", page.getLast().path());
    }
    return page;
  }

  /** That of the pages so far. */
  long zxid() {
    return zxid.orElseThrow();
  }

  /** If this fails, the replicas free the znodes at the next backup, or when they take too much memory. */
  @Override
  public void close() {
    try {
      Endpoints.Answer _ = endpoints.withTimeout(END_LIMIT).send(Request.of("DELETE", path));
    } catch (IOException failure) {
      err.println("Could not end the export in the cluster: " + failure.getMessage());
    }
  }
}
