package io.flotilla.cluster.check;

import io.flotilla.cluster.check.CheckVerdict.Outcome;
import io.flotilla.cluster.machines.MachineService;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.text.Printable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Compares the hashes that all replicas of a group have at one index. Pure.
 *
 * @param hashes by node, the hash of each part
 * @param versions those of the nodes' programs
 */
record Comparison(GroupEntry group, long index, SortedMap<String, SortedMap<String, String>> hashes, Set<String> versions) {
  private static final int MAX_NAMES = 20;

  CheckVerdict verdict() {
    List<String> shared = allParts().stream().filter(this::isOnAllReplicas).toList();
    if (shared.isEmpty()) {
      return CheckVerdict.failed("its replicas offer no state that can be compared");
    }
    List<String> differing = shared.stream().filter(part -> sidesBy(List.of(part)).size() > 1).toList();
    return differing.isEmpty() ? equality(shared) : difference(differing);
  }

  /** Why a replica that differs from the majority may continue. A check can take long, so {@code now} is read after it. */
  Optional<String> obstacleToQuarantine(Optional<GroupEntry> now) {
    if (versions.size() > 1 || !allParts().stream().allMatch(this::isOnAllReplicas)) {
      return Optional.of("the nodes run different versions");
    }
    boolean hasSameMembers = group.settled() && now.isPresent() && now.get().desiredNumber() == group.desiredNumber();
    return hasSameMembers ? Optional.empty() : Optional.of("the group's members may have changed");
  }

  private CheckVerdict equality(List<String> shared) {
    String text = hashes.size() == 1 ? "its only replica with data is readable" : listOf(hashes.keySet()) + " are equal";
    CheckVerdict equal = new CheckVerdict(Outcome.EQUAL, index, List.of(), text + " at index " + index);
    List<String> unshared = allParts().stream().filter(part -> !shared.contains(part)).toList();
    if (!unshared.isEmpty()) {
      return CheckVerdict.failed("the nodes run different versions, so only some offer " + listOf(unshared))
          .withNote("the rest is equal");
    }
    boolean hidesState = MachineService.isOfApplication(group.id())
        && shared.stream().noneMatch(part -> part.startsWith(MachineService.PARTS_OF_APPLICATION));
    return hidesState ? equal.withNote("the application's own state is not compared, because its machine does not offer it") : equal;
  }

  private CheckVerdict difference(List<String> parts) {
    Collection<List<String>> sides = sidesBy(parts);
    String where = " at index %s, in %s".formatted(index, listOf(parts));
    Optional<List<String>> majority = sides.stream().filter(this::isMajority).findFirst();
    if (majority.isEmpty()) {
      String all = sides.stream().map(Comparison::listOf).collect(Collectors.joining(" against "));
      return new CheckVerdict(Outcome.DIFFERENT, index, List.of(), "the replicas differ" + where).withNote("no majority agrees: " + all);
    }
    List<String> minority = hashes.keySet().stream().filter(node -> !majority.get().contains(node)).toList();
    String verb = minority.size() == 1 ? " differs from " : " differ from ";
    return new CheckVerdict(Outcome.DIFFERENT, index, minority, listOf(minority) + verb + listOf(majority.get()) + where);
  }

  /** A learner may be a copy of the wrong replica, and the group must keep a quorum without the minority. */
  private boolean isMajority(List<String> nodes) {
    Set<String> voters = group.inForce().voters();
    return 2 * nodes.stream().filter(voters::contains).count() > voters.size();
  }

  /** The nodes, grouped by their hashes of these parts. */
  private Collection<List<String>> sidesBy(List<String> parts) {
    Map<List<String>, List<String>> sides = new LinkedHashMap<>();
    for (String node : hashes.keySet()) {
      Map<String, String> own = hashes.get(node);
      sides.computeIfAbsent(parts.stream().map(own::get).toList(), _ -> new ArrayList<>()).add(node);
    }
    return sides.values();
  }

  private List<String> allParts() {
    return hashes.values().stream().flatMap(own -> own.keySet().stream()).distinct().sorted().toList();
  }

  private boolean isOnAllReplicas(String part) {
    return hashes.values().stream().allMatch(own -> own.containsKey(part));
  }

  private static String listOf(Collection<String> names) {
    String first = names.stream().limit(MAX_NAMES).map(Printable::line).collect(Collectors.joining(", "));
    return names.size() > MAX_NAMES ? first + " and others" : first;
  }
}
