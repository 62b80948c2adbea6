package io.flotilla.cli.files;

import io.flotilla.text.Printable;
import io.flotilla.text.Quantities;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * What a check has found. It is also the output of {@code files check --json}.
 *
 * @param restartedNodes a restart ends a node's check, and resets its counters
 * @param damagedBlocks found by the checked nodes during the check
 * @param copiedBytes written by the checked nodes during the check, also to move chunks or to reclaim space
 * @param unreadablePieces counts a piece once for each node that lacks it
 */
record CheckResult(boolean ok, List<String> checkedNodes, List<String> silentNodes, List<String> restartedNodes,
    long damagedBlocks, long copiedBytes, long pendingCopies, long shortChains, long unreadablePieces, JsonNode damagedObjects,
    boolean moreDamagedObjects) {

  private enum Fate { CHECKED, SILENT, RESTARTED, GONE }

  /** One node at the start and at the end of the check. */
  private record Course(JsonNode before, JsonNode after) {

    Fate fate() {
      // Otherwise every check would fail until the operator removes a node whose copies are long replaced.
      if (after.isMissingNode() || (after.path("state").asString().equals("lost") && after.path("chunks").asLong() == 0)) {
        return Fate.GONE;
      }
      if (!before.hasNonNull("report") || !after.hasNonNull("report")) {
        return Fate.SILENT;
      }
      return before.path("incarnation").equals(after.path("incarnation")) ? Fate.CHECKED : Fate.RESTARTED;
    }

    long growthOf(String counter) {
      return fate() == Fate.CHECKED ? after.path("report").path(counter).asLong() - before.path("report").path(counter).asLong() : 0;
    }
  }

  /** Compares the first status with the last. A node that has joined meanwhile has checked each block that it has received. */
  static CheckResult of(JsonNode first, JsonNode last, JsonNode damaged) {
    List<Course> nodes = first.path("nodes").valueStream().map(node -> new Course(node, nodeIn(last, node.path("id")))).toList();
    List<String> silent = idsOf(nodes, Fate.SILENT);
    List<String> restarted = idsOf(nodes, Fate.RESTARTED);
    boolean hasLoss = !damaged.path("objects").isEmpty() || sum(last, "unreadablePieces") > 0;
    return new CheckResult(!hasLoss && silent.isEmpty() && restarted.isEmpty(), idsOf(nodes, Fate.CHECKED), silent, restarted,
        nodes.stream().mapToLong(node -> node.growthOf("damagedBlocks")).sum(),
        nodes.stream().mapToLong(node -> node.growthOf("copiedBytes")).sum(),
        sum(last, "pendingCopies"), last.path("shortChains").asLong(), sum(last, "unreadablePieces"),
        damaged.path("objects"), damaged.path("more").asBoolean());
  }

  /** Adds up one field of the nodes' reports. */
  static long sum(JsonNode status, String field) {
    return status.path("nodes").valueStream().mapToLong(node -> node.path("report").path(field).asLong()).sum();
  }

  private static JsonNode nodeIn(JsonNode status, JsonNode id) {
    return status.path("nodes").valueStream().filter(node -> node.path("id").equals(id)).findAny().orElse(MissingNode.getInstance());
  }

  private static List<String> idsOf(List<Course> nodes, Fate fate) {
    return nodes.stream().filter(node -> node.fate() == fate).map(node -> node.before.path("id").asString()).toList();
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add("Checked %s: %s %s, and rewrote %s from good copies.".formatted(Quantities.count(checkedNodes.size(), "node"),
        damagedBlocks > 0 && pendingCopies == 0 ? "repaired" : "found", Quantities.count(damagedBlocks, "damaged block"),
        Quantities.bytes(copiedBytes)));
    silentNodes.forEach(id -> lines.add(id + " did not respond, so its copies are not checked."));
    restartedNodes.forEach(id -> lines.add(id + " has restarted during the check. Run the check again."));
    if (pendingCopies > 0 || shortChains > 0) {
      lines.add("%s and %s remain. See 'flotilla files status'.".formatted(
          Quantities.count(pendingCopies, "pending copy", "pending copies"), Quantities.count(shortChains, "short chain")));
    }
    lines.addAll(ok ? List.of("No bytes are lost.") : losses());
    return lines;
  }

  private List<String> losses() {
    List<String> lines = new ArrayList<>();
    if (!damagedObjects.isEmpty()) {
      lines.add("These objects have lost data: no reachable node has a good copy.");
      damagedObjects.forEach(name ->
          lines.add(Printable.line("  s3://%s/%s".formatted(name.path("bucket").asString(), name.path("key").asString()))));
    } else if (unreadablePieces > 0) {
      lines.add("Data of unfinished uploads or of recently deleted objects has no good copy.");
    }
    if (moreDamagedObjects) {
      lines.add("More objects may have lost bytes.");
    }
    return lines;
  }
}
