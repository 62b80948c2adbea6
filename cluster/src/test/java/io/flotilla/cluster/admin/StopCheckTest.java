package io.flotilla.cluster.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.NodeAnswer;
import io.flotilla.cluster.admin.ClusterAdmin.ConditionView;
import io.flotilla.cluster.admin.ClusterAdmin.NodeView;
import io.flotilla.cluster.health.NodeCondition;
import io.flotilla.cluster.placement.ChunkSurvey;
import io.flotilla.cluster.placement.ChunkTolerance;
import io.flotilla.cluster.placement.Tolerance;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.raft.PeerId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From the conditions of the nodes to the guard's answer. One group has all nodes as its voters, and {@code a} leads it. */
class StopCheckTest {
  private static final String DOWN = "DOWN";
  private static final String LAGGING = "LAGGING";
  /** Too little room for chunks, which is no condition of the node. */
  private static final String NO_CHUNKS = "NO_CHUNKS";
  /** The file store has not said which nodes have room. */
  private static final String NO_SURVEY = "NO_SURVEY";
  private static final Set<String> WITHOUT_VOTE = Set.of(DOWN, LAGGING, "STALLED_DISK", "STALLED_STATE_MACHINE", "QUARANTINED_REPLICA");

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      a b c                                                   | a b c
      a b c:DOWN                                              | c
      a b c:LAGGING                                           | c
      a b c:STOPPING                                          | c
      a b c:FULL_DISK                                         | c
      a b:FULL_DISK c:FULL_DISK                               | a b c
      a b:DOWN c:FULL_DISK                                    | b
      a b:STALLED_DISK c:FULL_DISK                            | b
      a b:LAGGING c:FULL_DISK                                 | ''
      a b c d:STALLED_STATE_MACHINE e:FULL_DISK               | d e
      a b:QUARANTINED_REPLICA c:FULL_DISK                     | b
      a b c:FULL_STORE                                        | b c
      a:FULL_STORE b c:FULL_STORE                             | a b c
      a b c:STALLED_DISK                                      | c
      a b c:QUARANTINED_REPLICA                               | c
      a b:STALLED_STATE_MACHINE c:STALLED_STATE_MACHINE       | b c
      a b:DOWN c:DOWN                                         | ''
      a b c:STALLED_FILES_DISK                                | c
      a b:STALLED_FILES_DISK c:STALLED_FILES_DISK             | b c
      a b c:NO_CHUNKS                                         | c
      a b:NO_CHUNKS c:NO_CHUNKS                               | a b c
      a:NO_SURVEY b c d w.witness                             | w.witness
      a b c d e:FULL_DISK                                     | a b c d e
      a b c d:FULL_DISK e:FULL_DISK                           | d e
      a b c d e:STOPPING                                      | e
      a b w.witness                                           | a b w.witness
      a b:FULL_DISK w.witness                                 | b
      a b w.witness:FULL_DISK                                 | w.witness
      a b c d:FULL_DISK w.witness                             | d w.witness
      a b c:FULL_DISK d:FULL_DISK w.witness                   | c d
      a b c d:STALLED_DISK w.witness                          | d
      """)
  void aNodeMayStopUnlessAWriteNeedsItOrAnotherOneIsAway(String cluster, String permitted) {
    Map<String, String> states = new TreeMap<>();
    for (String node : cluster.split(" ", -1)) {
      String[] parts = (node + ":").split(":", -1);
      states.put(parts[0], parts[1]);
    }
    Map<String, List<String>> neededBy = needsOf(states).groupsByNode();
    StopCheck check = new StopCheck(states.keySet().stream().map(id -> viewOf(id, states.get(id), neededBy.get(id))).toList());

    assertThat(check.nodes().stream().filter(node -> check.obstaclesTo(node).isEmpty()).map(NodeView::id).collect(Collectors.joining(" ")))
        .isEqualTo(permitted);
  }

  private static WriteNeeds needsOf(Map<String, String> states) {
    Set<String> working = new HashSet<>();
    Set<String> running = new HashSet<>();
    Map<String, NodeAnswer<List<NodeCondition>>> answers = new TreeMap<>();
    Map<String, ChunkSurvey.Share> shares = new TreeMap<>();
    states.forEach((node, state) -> {
      answers.put(node, state.equals(DOWN) ? new NodeAnswer.Silent<>() : new NodeAnswer.Answered<>(conditionsOf(state)));
      if (!WITHOUT_VOTE.contains(state)) {
        working.add(node);
      }
      if (!state.equals(DOWN) && !state.equals("QUARANTINED_REPLICA")) {
        running.add(node);
      }
      if (!PeerId.isWitness(node)) {
        shares.put(node, new ChunkSurvey.Share(1, 1, state.equals(NO_CHUNKS) ? 0 : 1));
      }
    });
    Tolerance majority = new Tolerance(ChunkTolerance.GROUP, List.of(states.keySet()), working, Optional.empty());
    return new WriteNeeds(Registry.EMPTY, List.of(new WriteNeeds.PolledGroup(majority, running, Optional.of("a"))), answers,
        states.containsValue(NO_SURVEY) ? ChunkSurvey.UNKNOWN : new ChunkSurvey(true, 3, shares));
  }

  private static NodeView viewOf(String id, String state, List<String> neededBy) {
    return new NodeView(id, "", Optional.empty(), state.equals(DOWN) ? "unreachable" : "up", List.of(ChunkTolerance.GROUP), 0, neededBy, "",
        conditionsOf(state).stream().map(ConditionView::of).toList());
  }

  private static List<NodeCondition> conditionsOf(String state) {
    return Stream.of(NodeCondition.Kind.values()).filter(kind -> kind.name().equals(state))
        .map(kind -> new NodeCondition(kind, "it", Optional.of(ChunkTolerance.GROUP), "")).toList();
  }
}
