package io.flotilla.cluster.placement;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The chunks of the file store on each node. The planner does not move them, but a node is not drained while it has any. Immutable.
 *
 * @param isKnown false if the file store has not answered. Then no node counts as empty
 * @param copies the length of a full chain
 * @param nodes those that take part in the file store
 * @param otherRemainders by node, what else than replicas and chunks its drain waits for
 */
public record ChunkSurvey(boolean isKnown, int copies, Map<String, Share> nodes, Map<String, String> otherRemainders) {
  /** That of a cluster without files. */
  public static final ChunkSurvey NONE = new ChunkSurvey(true, 0, Map.of());
  public static final ChunkSurvey UNKNOWN = new ChunkSurvey(false, 0, Map.of());

  /** The chunks whose chains have the node, their live bytes, and how many more bytes the node can take. */
  public record Share(long chunks, long bytes, long roomBytes) {}

  public ChunkSurvey {
    nodes = Map.copyOf(nodes);
    otherRemainders = Map.copyOf(otherRemainders);
  }

  public ChunkSurvey(boolean isKnown, int copies, Map<String, Share> nodes) {
    this(isKnown, copies, nodes, Map.of());
  }

  public ChunkSurvey withOtherRemainders(Map<String, String> more) {
    Map<String, String> all = new HashMap<>(more);
    all.putAll(otherRemainders);
    return new ChunkSurvey(isKnown, copies, nodes, all);
  }

  public Optional<Long> chunksOn(String node) {
    return isKnown ? Optional.of(nodes.containsKey(node) ? nodes.get(node).chunks : 0) : Optional.empty();
  }

  /** Why the node does not count as drained, apart from its replicas. Empty if it does. */
  public Optional<String> remainderOn(String node) {
    if (!isKnown) {
      return Optional.of("the file store does not respond, so %s may still have chunks".formatted(node));
    }
    return chunksOn(node).filter(chunks -> chunks > 0).map(chunks -> "%s has %s of files left".formatted(node, count(chunks, "chunk")))
        .or(() -> Optional.ofNullable(otherRemainders.get(node)));
  }

  private static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  /**
   * Why the other nodes cannot take the node's chunks. Empty if they can, or if that is unknown: the file store may need the drain
   * of a dead node in order to recover.
   */
  public Optional<String> obstacleToDrain(Survey survey, String node) {
    if (chunksOn(node).orElse(0L) == 0) {
      return Optional.empty();
    }
    List<String> others = survey.usableNodes().stream().filter(other -> !other.equals(node) && nodes.containsKey(other)).toList();
    if (others.size() < copies) {
      return Optional.of("its chunks need %s with files, but %s; add a node first"
          .formatted(count(copies, "node"), others.isEmpty() ? "no other is active" : "the other active ones are only " + others));
    }
    long shortage = shortageBytes(nodes.get(node).bytes, others.stream().map(nodes::get).toList());
    return shortage <= 0 ? Optional.empty()
        : Optional.of("the other active nodes lack %d MiB of room for its chunks; add a node or delete objects first"
            .formatted(Math.ceilDiv(shortage, 1 << 20)));
  }

  /** A lower bound, because the chains are unknown here. If the nodes are only as many as the copies, each needs all chunks. */
  private long shortageBytes(long movedBytes, List<Share> others) {
    if (others.size() > copies) {
      return movedBytes - others.stream().mapToLong(other -> Math.min(movedBytes, other.roomBytes)).sum();
    }
    long allBytes = Math.max(movedBytes, nodes.values().stream().mapToLong(Share::bytes).sum() / copies);
    return others.stream().mapToLong(other -> Math.max(0, Math.max(0, allBytes - other.bytes) - other.roomBytes)).sum();
  }
}
