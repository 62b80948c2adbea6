package io.flotilla.simulation.serializability;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A directed graph of what must happen before what. Its searches do not recurse, because histories are long. */
final class Precedence {
  record Edge(int from, int to, String kind) {}

  private final List<List<Edge>> incoming;
  private final List<List<Edge>> outgoing;

  Precedence(int nodes) {
    incoming = Stream.<List<Edge>>generate(ArrayList::new).limit(nodes).toList();
    outgoing = Stream.<List<Edge>>generate(ArrayList::new).limit(nodes).toList();
  }

  void add(int from, int to, String kind) {
    if (from != to) {
      Edge edge = new Edge(from, to, kind);
      outgoing.get(from).add(edge);
      incoming.get(to).add(edge);
    }
  }

  /** Finds a node below {@code counted} that is on a cycle, and returns the shortest cycle through it. */
  Optional<List<Edge>> findCycle(int counted) {
    int[] predecessors = incoming.stream().mapToInt(List::size).toArray();
    Deque<Integer> free = IntStream.range(0, predecessors.length).filter(node -> predecessors[node] == 0).boxed()
        .collect(Collectors.toCollection(ArrayDeque::new));
    while (!free.isEmpty()) {
      for (Edge edge : outgoing.get(free.remove())) {
        if (--predecessors[edge.to] == 0) {
          free.add(edge.to);
        }
      }
    }
    // Each remaining node has a remaining predecessor. So a walk backwards must come to a node for the second time.
    return IntStream.range(0, counted).filter(node -> predecessors[node] > 0).boxed().findFirst().map(start -> {
      Set<Integer> visited = new HashSet<>();
      int node = start;
      while (node >= counted || visited.add(node)) {
        node = incoming.get(node).stream().mapToInt(Edge::from).filter(from -> predecessors[from] > 0).findFirst().orElseThrow();
      }
      return shortestCycle(node);
    });
  }

  private List<Edge> shortestCycle(int start) {
    Map<Integer, Edge> reachedBy = new HashMap<>();
    Deque<Edge> next = new ArrayDeque<>(outgoing.get(start));
    while (!reachedBy.containsKey(start)) {
      Edge edge = next.remove();
      if (reachedBy.putIfAbsent(edge.to, edge) == null) {
        next.addAll(outgoing.get(edge.to));
      }
    }
    List<Edge> backwards = new ArrayList<>(List.of(reachedBy.get(start)));
    while (backwards.getLast().from != start) {
      backwards.add(reachedBy.get(backwards.getLast().from));
    }
    return backwards.reversed();
  }
}
