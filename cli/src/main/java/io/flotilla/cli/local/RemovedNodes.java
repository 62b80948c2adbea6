package io.flotilla.cli.local;

import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.LocalNode;
import io.flotilla.node.NodeIds;
import io.flotilla.os.DurableFiles;
import io.flotilla.text.RawText;
import io.flotilla.work.Pause;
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

  /** Skips what a power cut has left of an id. The cluster refuses that node, and {@code up} then lists it again. */
  static SortedSet<String> read(Path folder) throws IOException {
    Path file = folder.resolve(NAME);
    List<String> lines = Files.exists(file) ? RawText.of(Files.readAllBytes(file)).lines().toList() : List.of();
    return lines.stream().filter(NodeIds::isValid).collect(Collectors.toCollection(TreeSet::new));
  }

  static void write(Path folder, SortedSet<String> ids) throws IOException {
    if (!ids.equals(read(folder))) {
      DurableFiles.write(folder.resolve(NAME),
          ids.stream().map(id -> id + "\n").collect(Collectors.joining()).getBytes(StandardCharsets.UTF_8));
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
          List<String> members = answer.json().path("nodes").valueStream().map(node -> node.path("id").asString()).toList();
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
