package io.flotilla.cli.local;

import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.LocalNode;
import io.flotilla.cli.common.NodesFile;
import io.flotilla.terminal.Pause;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The file {@code removed-nodes}: the ids of the nodes that were removed from a local cluster, one on each line. {@code up} does not start
 * them. With an empty folder, such a node would join as a new one.
 */
final class RemovedNodes {
  private static final String NAME = "removed-nodes";
  private static final Duration ANSWER = Duration.ofSeconds(5);
  private static final Duration LOOK_AGAIN = Duration.ofMillis(250);
  /** Nodes that answer for this long without a majority probably need the nodes in question. */
  private static final Duration WITHOUT_MAJORITY = Duration.ofSeconds(15);
  private static final Duration WITHOUT_ANSWER = Duration.ofSeconds(90);

  private RemovedNodes() {}

  static SortedSet<String> read(Path folder) throws IOException {
    Path file = folder.resolve(NAME);
    return Files.exists(file) ? new TreeSet<>(Files.readAllLines(file)) : new TreeSet<>();
  }

  static void write(Path folder, SortedSet<String> ids) throws IOException {
    if (!ids.equals(read(folder))) {
      NodesFile.replace(folder.resolve(NAME), ids.stream().map(id -> id + "\n").collect(Collectors.joining()).getBytes(StandardCharsets.UTF_8));
    }
  }

  /** Asks the running nodes which of these ids their cluster no longer has. None if they cannot tell. */
  static List<String> among(List<String> ids, List<LocalNode> running, Path folder) throws InterruptedException {
    Endpoints nodes = Endpoints.ofLocal(running, ANSWER, folder);
    long deadline = System.nanoTime() + WITHOUT_ANSWER.toNanos();
    while (!ids.isEmpty() && running.stream().anyMatch(LocalNode::isAlive) && System.nanoTime() - deadline < 0) {
      try {
        Endpoints.Answer answer = nodes.send(Endpoints.Request.get("/v1/nodes"));
        if (answer.isOk()) {
          List<String> members = answer.json().path("nodes").valueStream().map(node -> node.path("id").asText()).toList();
          return ids.stream().filter(id -> !members.contains(id)).toList();
        }
        deadline = Math.min(deadline, System.nanoTime() + WITHOUT_MAJORITY.toNanos());
      } catch (IOException _) {
        // The nodes are still starting.
      }
      Pause.of(LOOK_AGAIN);
    }
    return List.of();
  }
}
