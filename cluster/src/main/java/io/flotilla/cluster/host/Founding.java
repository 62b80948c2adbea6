package io.flotilla.cluster.host;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides whether a node with an empty database may found the cluster. The node may have been a founder before and lost its data. If it started as a
 * founder again, it could vote twice in one term, and acknowledged writes would be lost.
 *
 * <p>The node asks all other initial nodes. It founds the cluster if another node already knows this data folder as a founder's, or if all of them
 * are new in two successive rounds. One round is not enough: 1. n2 asks n1, which is new. 2. n1 and n3, which n2 has answered, found the cluster and
 * accept writes. 3. n3 loses its data. 4. n2 asks n3, which is new again. If n2 and n3 now founded the cluster, they would be a majority without the
 * writes.
 */
final class Founding {
  /** What to do after a round. */
  sealed interface Decision {
    /** Found the cluster together with these nodes. */
    record Found(SortedMap<String, String> founders) implements Decision {}

    /** These nodes have already founded the cluster, without this node's current data. */
    record Exists(SortedMap<String, String> founders) implements Decision {}

    /** Ask again. */
    record AskAgain(SortedSet<String> withoutAnswer) implements Decision {}
  }

  private Founding() {}

  /**
   * Decides after a round.
   *
   * @param answers the answers of this round, by node
   * @param before the answers of the previous round
   */
  static Decision decide(String self, String folderId, SortedSet<String> initialNodes, Map<String, GroupManager.Origin> answers,
      Map<String, GroupManager.Origin> before) {
    Optional<SortedMap<String, String>> foundedWithThis = answers.values().stream().map(GroupManager.Origin::founders)
        .filter(founders -> folderId.equals(founders.get(self))).findFirst();
    if (foundedWithThis.isPresent()) {
      return new Decision.Found(foundedWithThis.get());
    }
    List<SortedMap<String, String>> founded = answers.values().stream().map(GroupManager.Origin::founders)
        .filter(founders -> !founders.isEmpty()).distinct().toList();
    if (!founded.isEmpty()) {
      // With initial nodes in different clusters, the node cannot know its own. IdentityCheck reports that.
      return founded.size() == 1 ? new Decision.Exists(founded.getFirst()) : new Decision.AskAgain(new TreeSet<>());
    }
    SortedSet<String> withoutAnswer = new TreeSet<>(initialNodes);
    withoutAnswer.remove(self);
    withoutAnswer.removeAll(answers.keySet());
    if (!withoutAnswer.isEmpty() || !answers.equals(before)) {
      return new Decision.AskAgain(withoutAnswer);
    }
    SortedMap<String, String> founders = new TreeMap<>(Map.of(self, folderId));
    answers.forEach((node, answer) -> founders.put(node, answer.folderId()));
    return new Decision.Found(founders);
  }
}
