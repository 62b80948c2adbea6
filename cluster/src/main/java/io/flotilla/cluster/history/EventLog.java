package io.flotilla.cluster.history;

import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.Reachability;
import io.flotilla.cluster.sharding.Shard;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Compares what one node sees with what it saw before, and keeps the latest differences. */
final class EventLog {
  static final int MAX_EVENTS = 50;

  private final LongSupplier clockMillis;
  private final Deque<Event> events = new ArrayDeque<>();
  private final Map<String, Long> terms = new HashMap<>();
  /** A node is missing until it has answered once. Otherwise each start would report all other nodes as failed. */
  private final Map<String, Boolean> answers = new HashMap<>();
  private ClusterView view = ClusterView.EMPTY;

  EventLog(String self, LongSupplier clockMillis) {
    this.clockMillis = clockMillis;
    add(Event.Kind.START, self + " has started");
  }

  List<Event> events() {
    return List.copyOf(events);
  }

  /** The first leader that the node sees is no event, because it may have been elected long before the node started. */
  void onLeader(String group, String leader, long term) {
    long before = terms.getOrDefault(group, term);
    terms.merge(group, term, Math::max);
    if (term > before) {
      add(Event.Kind.ELECTION, "%s leads %s in term %s".formatted(leader, group, term));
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
