package io.flotilla.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.raft.RoleReason;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class HistoryTest {
  private final EventLog log = new EventLog("n1", () -> 0);
  private final Sightings known = new Sightings();

  private static ClusterView view(long version, ShardMap shards, String... members) {
    return new ClusterView(version, new TreeMap<>(Map.of("g1", new TreeSet<>(List.of(members)))),
        new TreeMap<>(Map.of("n1", "a:1", "n2", "a:2")), shards);
  }

  private static Chronicler.OfNode seenBy(String node, Event... events) {
    return new Chronicler.OfNode(node, "1.1.0", 0, List.of(events));
  }

  @Test
  void aNodeFailsOnlyAfterItHasAnswered() {
    for (boolean answers : List.of(false, true, true, false, false, true)) {
      log.onView(view(1, ShardMap.FIRST, "n1"), address -> answers || address.equals("a:1"));
    }

    assertThat(log.events()).map(Event::text).containsExactly("n1 has started", "n2 does not respond", "n2 responds again");
  }

  @Test
  void theFirstViewAndTheFirstLeaderAreNoEvents() {
    log.onLeader("g1", "n2", 7);
    log.onView(view(3, ShardMap.FIRST, "n1"), _ -> true);
    log.onView(view(4, ShardMap.FIRST, "n1"), _ -> true);
    log.onView(view(5, ShardMap.FIRST, "n1", "n2"), _ -> true);

    assertThat(log.events()).map(Event::text).containsExactly("n1 has started", "g1 has replicas on n1, n2");
  }

  @Test
  void theReasonsOfAReplicaJoinWhatOthersHaveSeen() {
    log.onLeader("g1", "n2", 1);
    log.onOwnRole("g1", false, 2, RoleReason.LEADER_SILENT);
    log.onOwnRole("g1", true, 2, RoleReason.LEADER_SILENT);
    log.onLeader("g1", "n1", 2);
    log.onOwnRole("g1", false, 3, RoleReason.QUORUM_LOST);

    History history = History.of(List.of(seenBy("n1", log.events().toArray(Event[]::new)),
        seenBy("n2", new Event(-1, Event.Kind.ELECTION, "n1 leads g1 in term 2"))), true, known);
    assertThat(history.events()).map(History.Entry::text).containsExactlyInAnyOrder("n1 has started",
        "n1 leads g1 in term 2, because the leader was silent", "n1 has stopped leading g1 in term 2, because no majority answered");
  }

  @Test
  void eachTermCountsOnceAndOnlyTheLatestEventsStay() {
    for (int step = 2; step < 200; step++) {
      log.onLeader("g1", "n2", step / 2);
    }

    assertThat(log.events()).map(Event::text).hasSize(EventLog.MAX_EVENTS).doesNotHaveDuplicates()
        .endsWith("n2 leads g1 in term 99");
  }

  @Test
  void whatSeveralNodesHaveSeenIsOneEventUnlessItHappenedAgain() {
    String failure = "n3 does not respond";
    String election = "n1 leads g1 in term 2";

    History history = History.of(List.of(
        seenBy("n1", new Event(1_000, Event.Kind.FAILURE, failure), new Event(1_500, Event.Kind.ELECTION, election),
            new Event(9_000, Event.Kind.FAILURE, failure)),
        seenBy("n2", new Event(3_000, Event.Kind.FAILURE, failure), new Event(60_000, Event.Kind.FAILURE, failure)),
        seenBy("n3", new Event(90_000, Event.Kind.ELECTION, election))), true, known);

    assertThat(history.events()).map(entry -> entry.timeMillis() + " " + entry.kind() + " " + entry.seenBy())
        .containsExactly("60000 failure [n2]", "9000 failure [n1]", "1500 election [n1, n3]", "1000 failure [n1, n2]");
  }

  @Test
  void eventsStayAsTheyAreWhenANodeDiesOrRestarts() {
    Chronicler.OfNode witness = seenBy("n1", new Event(2_000, Event.Kind.ELECTION, "n2 leads g1 in term 2"));
    List<History.Entry> before = History.of(List.of(witness, seenBy("n2", new Event(0, Event.Kind.START, "n2 has started"),
        new Event(1_000, Event.Kind.ELECTION, "n2 leads g1 in term 2, because the leader was silent"))), true, known).events();

    History afterDeath = History.of(List.of(witness), true, known);
    History afterRestart = History.of(List.of(witness, seenBy("n2", new Event(3_000, Event.Kind.START, "n2 has started"))), true, known);

    assertThat(afterDeath.events()).hasSize(2).isEqualTo(before);
    assertThat(afterDeath.nodes()).map(History.Node::id).containsExactly("n1");
    assertThat(afterRestart.events()).hasSize(3).containsSequence(before);
  }

  @Test
  void aNodeRemembersOnlyTheEventsThatItShows() {
    for (int number = 0; number < 200; number++) {
      History.of(List.of(seenBy("n" + number, new Event(number, Event.Kind.START, "n%d has started".formatted(number)))), true, known);
    }

    assertThat(known.add(List.of())).hasSize(EventLog.MAX_EVENTS);
  }
}
