package io.flotilla.cluster.placement;

import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Members;
import io.flotilla.raft.PeerId;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where the replicas will be after the steps planned so far, and which nodes are the best to gain or lose one. */
final class Layout {
  /**
   * A replica could move.
   *
   * @param zoneGain 1 if the group's zones become more even, -1 if they become less even, and otherwise 0
   * @param difference how many more replicas its present node has
   */
  record Swap(GroupEntry group, String from, String to, int zoneGain, int difference) {}

  private final Survey survey;
  private final List<String> usable;
  private final Map<String, Members> members = new HashMap<>();
  private final Map<String, Long> groupBytes = new HashMap<>();
  private final Map<String, Integer> replicas = new HashMap<>();
  private final Map<String, String> zones = new HashMap<>();
  private final Map<String, Long> freeBytes = new HashMap<>();

  Layout(Survey survey) {
    this.survey = survey;
    this.usable = survey.usableNodes().stream().filter(node -> !survey.isStalled(node)).toList();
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
        long missingBytes = bytesOn(node, group.id()) - survey.replica(group, node).map(NodeReport.Replica::sizeBytes).orElse(0L);
        freeBytes.merge(node, -missingBytes, Long::sum);
      }
    }
    members.put(group.id(), next);
  }

  /**
   * The group's voters with other nodes in place of the leaving ones. If the others are too few, the first of the leaving
   * nodes stay. A witness comes or goes only if all seats are filled then. So it is never left beside a single copy.
   */
  Set<String> replaced(GroupEntry group, List<String> leaving) {
    Set<String> voters = membersOf(group).voters();
    List<String> staying = voters.stream().filter(node -> !leaving.contains(node)).toList();
    VoterCounts present = VoterCounts.of(voters);
    VoterCounts wanted = VoterCounts.wantedBy(survey, group).withoutGrowthFrom(present);
    boolean canFill = VoterCounts.of(resized(group.id(), staying, wanted)).equals(wanted);
    VoterCounts voterCounts = canFill || wanted.witnesses() == present.witnesses() ? wanted : present;
    Set<String> next = resized(group.id(), staying, voterCounts);
    for (String node : leaving) {
      if (voters.contains(node) && voterCounts.haveRoomFor(node, next)) {
        next.add(node);
      }
    }
    return next;
  }

  /** These voters with nodes removed or added, until they fill these seats or no node is left to add. */
  NavigableSet<String> resized(String groupId, Collection<String> voters, VoterCounts voterCounts) {
    NavigableSet<String> next = new TreeSet<>(voters);
    resize(groupId, next, node -> !PeerId.isWitness(node), voterCounts.data());
    resize(groupId, next, PeerId::isWitness, voterCounts.witnesses());
    return next;
  }

  /** Removes from the zone with the most voters, and adds to the zone with the fewest. */
  private void resize(String groupId, Set<String> voters, Predicate<String> isOfKind, int size) {
    GroupEntry group = survey.registry().groups().get(groupId);
    Comparator<String> emptiestFirst = Comparator.<String>comparingLong(node -> votersBeside(node, voters))
        .thenComparingInt(this::replicasOn);
    Comparator<String> byHash = Comparator.comparingInt(node -> hash(groupId, node));
    Comparator<String> firstToLeave = Comparator.<String, Boolean>comparing(node -> !survey.hasFailed(group, node))
        .thenComparing(emptiestFirst.reversed()).thenComparing(byHash);
    long present = voters.stream().filter(isOfKind).count();
    for (long surplus = present - size; surplus > 0; surplus--) {
      voters.stream().filter(isOfKind).min(firstToLeave).ifPresent(voters::remove);
    }
    for (long missing = size - present; missing > 0; missing--) {
      targets(groupId, voters).filter(isOfKind).min(emptiestFirst.thenComparing(byHash)).ifPresent(voters::add);
    }
  }

  /**
   * A swap must go to a zone with at least two fewer voters, or keep the zones as even and go to a node with at least two
   * fewer replicas. With a difference of one, the next plan would move the replica back.
   */
  Optional<Swap> bestSwap(List<GroupEntry> groups) {
    Collection<List<String>> alike = usable.stream().sorted(Comparator.comparingInt(this::replicasOn))
        .collect(Collectors.groupingBy(node -> List.of(zoneOf(node), PeerId.isWitness(node)))).values();
    return groups.stream().flatMap(group -> swaps(group, alike))
        .filter(swap -> swap.zoneGain() > 0 || (swap.zoneGain() == 0 && swap.difference() >= 2))
        .max(Comparator.comparingInt(Swap::zoneGain).thenComparingInt(Swap::difference).thenComparingInt(swap -> hash(swap.group().id(), swap.from())));
  }

  /** Of nodes that differ only in their number of replicas, no other is better than the emptiest. */
  private Stream<Swap> swaps(GroupEntry group, Collection<List<String>> alike) {
    SortedSet<String> voters = membersOf(group).voters();
    return alike.stream().flatMap(nodes -> nodes.stream().filter(node -> isTarget(node, group.id(), voters)).limit(1))
        .sorted().flatMap(to -> voters.stream()
            .filter(from -> PeerId.isWitness(from) == PeerId.isWitness(to)).map(from -> swap(group, from, to)));
  }

  private Swap swap(GroupEntry group, String from, String to) {
    List<String> staying = membersOf(group).voters().stream().filter(node -> !node.equals(from)).toList();
    int zoneGain = Long.signum(votersBeside(from, staying) - votersBeside(to, staying));
    return new Swap(group, from, to, zoneGain, replicasOn(from) - replicasOn(to));
  }

  private Stream<String> targets(String groupId, Set<String> voters) {
    return usable.stream().filter(node -> isTarget(node, groupId, voters));
  }

  private boolean isTarget(String node, String groupId, Set<String> voters) {
    return !voters.contains(node) && freeBytes.get(node) > bytesOn(node, groupId) && survey.canRun(groupId, node);
  }

  private long bytesOn(String node, String groupId) {
    return PeerId.isWitness(node) ? 0 : groupBytes.getOrDefault(groupId, 0L);
  }

  /** The other voters in the node's zone. A witness does not count. Otherwise its zone could be left without a copy. */
  long votersBeside(String node, Collection<String> voters) {
    String zone = zoneOf(node);
    return voters.stream().filter(other -> !other.equals(node) && !PeerId.isWitness(other)
        && zoneOf(other).equals(zone)).count();
  }

  private String zoneOf(String node) {
    return zones.computeIfAbsent(node, survey::zoneOf);
  }

  private int replicasOn(String node) {
    return replicas.getOrDefault(node, 0);
  }

  /** Breaks ties. With the order of ids, many groups would have the same nodes, and their leaders could not be spread. */
  private static int hash(String groupId, String node) {
    return Integer.rotateLeft(groupId.hashCode() * 0x9E3779B9 + node.hashCode(), 15) * 0x85EBCA6B;
  }
}
