package io.flotilla.cluster.history;

import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.Reachability;
import io.flotilla.cluster.health.NodeCondition;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.raft.RoleReason;
import io.flotilla.text.KnownTexts;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares what one node sees with what it saw before, and keeps the latest differences. */
final class EventLog {
  static final int MAX_EVENTS = 50;
  private static final Logger LOG = LoggerFactory.getLogger(Chronicler.class);

  private final String self;
  private final LongSupplier clockMillis;
  private final Deque<Event> events = new ArrayDeque<>();
  private final Map<String, Long> terms = new HashMap<>();
  /** A node is missing until it has answered once. Otherwise each start would report all other nodes as failed. */
  private final Map<String, Boolean> answers = new HashMap<>();
  /** The terms of the groups that this node leads. */
  private final Map<String, Long> ledTerms = new HashMap<>();
  private List<NodeCondition> conditions = List.of();
  private ClusterView view = ClusterView.EMPTY;

  EventLog(String self, LongSupplier clockMillis) {
    this.self = self;
    this.clockMillis = clockMillis;
    add(Event.Kind.START, self + " has started");
  }

  List<Event> events() {
    return List.copyOf(events);
  }

  /** The first leader that the node sees is no event, because it may have been elected long before the node started. */
  void onLeader(String group, String leader, long term) {
    maybeAddElection(group, leader, term, "");
  }

  /** Only a replica itself knows its reasons. A planned transfer is one event, which the successor adds. */
  void onOwnRole(String group, boolean leads, long term, RoleReason reason) {
    Long ledTerm = ledTerms.remove(group);
    if (leads) {
      ledTerms.put(group, term);
      maybeAddElection(group, self, term, KnownTexts.BECAUSE + reason.clause());
    } else if (ledTerm != null && reason != RoleReason.TRANSFER) {
      add(Event.Kind.ELECTION, "%s has stopped leading %s in term %s".formatted(self, group, ledTerm) + KnownTexts.BECAUSE + reason.clause());
    }
  }

  void onConditions(List<NodeCondition> next) {
    next.stream().filter(found -> !conditions.contains(found)).forEach(begun -> addCondition(Event.Kind.FAILURE, begun, begun.text()));
    conditions.stream().filter(found -> next.stream().noneMatch(found::isLike)).forEach(ended ->
        addCondition(Event.Kind.RETURN, ended, ended.textOfEnd()));
    conditions = next;
  }

  private void addCondition(Event.Kind kind, NodeCondition condition, String text) {
    add(kind, self + ": " + text);
    if (condition.kind() == NodeCondition.Kind.FULL_STORE) { // The other kinds are logged where they are found.
      LOG.warn("{}: {}; its limit in memory is flotilla.raft.max-state-size", self, text);
    }
  }

  private void maybeAddElection(String group, String leader, long term, String reason) {
    long before = terms.getOrDefault(group, term);
    terms.merge(group, term, Math::max);
    if (term > before) {
      add(Event.Kind.ELECTION, "%s leads %s in term %s".formatted(leader, group, term) + reason);
    }
  }

  void onView(ClusterView next, Reachability reachability) {
    answers.keySet().retainAll(next.addresses().keySet());
    terms.keySet().retainAll(next.members().keySet());
    next.addresses().forEach((node, address) -> onNode(node, reachability.isReachable(address)));
    // Until the registry has answered, the view has only what is configured.
    if (view.version() > 0 && next.version() != view.version()) {
      addMovesOfReplicas(next);
      addMovesOfShards(next);
    }
    view = next;
  }

  private void onNode(String node, boolean isReachable) {
    if (answers.getOrDefault(node, isReachable) != isReachable) {
      add(isReachable ? Event.Kind.RETURN : Event.Kind.FAILURE,
          node + (isReachable ? " responds again" : " does not respond"));
    }
    if (isReachable || answers.containsKey(node)) {
      answers.put(node, isReachable);
    }
  }

  private void addMovesOfReplicas(ClusterView next) {
    next.members().forEach((group, nodes) -> {
      if (!nodes.equals(view.members().get(group))) {
        add(Event.Kind.MOVE, "%s has replicas on %s".formatted(group, String.join(", ", nodes)));
      }
    });
  }

  private void addMovesOfShards(ClusterView next) {
    Map<String, String> before = view.shards().shards().stream().collect(Collectors.toMap(Shard::id, Shard::group));
    for (Shard shard : next.shards().shards()) {
      String former = before.getOrDefault(shard.id(), shard.group());
      if (!former.equals(shard.group())) {
        add(Event.Kind.MOVE, "%s has moved from %s to %s".formatted(shard.id(), former, shard.group()));
      }
    }
  }

  private void add(Event.Kind kind, String text) {
    events.add(new Event(clockMillis.getAsLong(), kind, text));
    if (events.size() > MAX_EVENTS) {
      events.remove();
    }
  }
}
