package io.flotilla.cluster.placement;

import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Members;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Where the replicas will be after the steps planned so far, and which nodes are the best to gain or lose one. */
final class Layout {
  /** A replica could move. {@code zoneGain} is from -1 to 1, and {@code difference} is how many more replicas its present node has. */
  record Swap(GroupEntry group, String from, String to, int zoneGain, int difference) {}

  private final Survey survey;
  private final List<String> usable;
  private final Map<String, Members> members = new HashMap<>();
  private final Map<String, Long> groupBytes = new HashMap<>();
  private final Map<String, Integer> replicas = new HashMap<>();
  private final Map<String, Long> freeBytes = new HashMap<>();

  Layout(Survey survey) {
    this.survey = survey;
    this.usable = survey.usableNodes();
    survey.reports().forEach((node, report) -> freeBytes.put(node, report.freeBytes()));
    for (GroupEntry group : survey.groups()) {
      groupBytes.put(group.id(), survey.sizeBytesOf(group));
      place(group, group.desired());
    }
  }

  Members membersOf(GroupEntry group) {
    return members.getOrDefault(group.id(), Members.NONE);
  }

  void place(GroupEntry group, Members next) {
    Set<String> before = membersOf(group).all();
    before.forEach(node -> replicas.merge(node, -1, Integer::sum));
    for (String node : next.all()) {
      replicas.merge(node, 1, Integer::sum);
      if (!before.contains(node)) {
        long missingBytes = groupBytes.get(group.id()) - survey.replica(group, node).map(NodeReport.Replica::sizeBytes).orElse(0L);
        freeBytes.merge(node, -missingBytes, Long::sum);
      }
    }
    members.put(group.id(), next);
  }

  /** These voters with nodes removed or added, until they have this size or no node is left to add. */
  NavigableSet<String> resized(String groupId, Collection<String> voters, int size) {
    NavigableSet<String> next = new TreeSet<>(voters);
    while (next.size() > size) {
      next.remove(Collections.min(next, Comparator.<String, Boolean>comparing(node -> !survey.hasFailed(survey.registry().groups().get(groupId), node))
          .thenComparing(node -> !zonesWithout(node, next).contains(survey.zoneOf(node)))
          .thenComparingInt(node -> -replicasOn(node)).thenComparingInt(node -> hash(groupId, node))));
    }
    for (int missing = size - next.size(); missing > 0; missing--) {
      targets(groupId, next).min(Comparator.<String, Boolean>comparing(node -> zonesWithout(node, next).contains(survey.zoneOf(node)))
          .thenComparingInt(this::replicasOn).thenComparingInt(node -> hash(groupId, node))).ifPresent(next::add);
    }
    return next;
  }

  /**
   * A swap must add a zone, or keep the number of zones and go to a node with at least two fewer replicas. With a difference of one, the next plan
   * would move the replica back.
   */
  Optional<Swap> bestSwap(List<GroupEntry> groups) {
    return groups.stream().flatMap(this::swaps).filter(swap -> swap.zoneGain() > 0 || (swap.zoneGain() == 0 && swap.difference() >= 2))
        .max(Comparator.comparingInt(Swap::zoneGain).thenComparingInt(Swap::difference).thenComparingInt(swap -> hash(swap.group().id(), swap.from())));
  }

  private Stream<Swap> swaps(GroupEntry group) {
    SortedSet<String> voters = membersOf(group).voters();
    return targets(group.id(), voters).flatMap(to -> voters.stream().map(from -> {
      List<String> zones = zonesWithout(from, voters);
      int zoneGain = Boolean.compare(zones.contains(survey.zoneOf(from)), zones.contains(survey.zoneOf(to)));
      return new Swap(group, from, to, zoneGain, replicasOn(from) - replicasOn(to));
    }));
  }

  private Stream<String> targets(String groupId, Set<String> voters) {
    return usable.stream().filter(node -> !voters.contains(node) && freeBytes.get(node) > groupBytes.getOrDefault(groupId, 0L))
        .filter(node -> survey.canRun(groupId, node));
  }

  private List<String> zonesWithout(String node, Set<String> voters) {
    return voters.stream().filter(other -> !other.equals(node)).map(survey::zoneOf).toList();
  }

  private int replicasOn(String node) {
    return replicas.getOrDefault(node, 0);
  }

  /** Breaks ties. With the order of ids, many groups would have the same nodes, and their leaders could not be spread. */
  private static int hash(String groupId, String node) {
    return Integer.rotateLeft(groupId.hashCode() * 0x9E3779B9 + node.hashCode(), 15) * 0x85EBCA6B;
  }
}
