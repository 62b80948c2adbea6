package io.flotilla.kv.salvage;

import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.cluster.registry.Registry;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The groups that are left of a cluster. Any of them may be far behind the others, and so may the registry.
 *
 * @param registry empty if no replica of {@code meta} is left
 */
record Remains(SortedMap<GroupId, Survivor> groups, Optional<Registry> registry) {
  /** Whether the group was removed. It had then given away its keys, and closed all its votes. */
  boolean isRemoved(GroupId group) {
    boolean hasSuccessor = groups.keySet().stream()
        .anyMatch(other -> other.name().equals(group.name()) && other.generation() > group.generation());
    return hasSuccessor
        || registry.filter(known -> known.number() >= group.generation() && !lists(known, group)).isPresent();
  }

  private static boolean lists(Registry registry, GroupId group) {
    GroupEntry entry = registry.groups().get(group.name());
    return entry != null && entry.generation() == group.generation();
  }

  boolean hasMajority(String name) {
    return groups.values().stream()
        .anyMatch(group -> group.id().name().equals(name) && group.election().hasMajority() && !isRemoved(group.id()));
  }

  /** The groups that the registry lists, and of which no replica is left. */
  List<String> lostGroups() {
    return registry.stream().flatMap(known -> known.groups().values().stream())
        .map(entry -> new GroupId(entry.id(), entry.generation()))
        .filter(group -> GroupKinds.isKv(group.name()) && !groups.containsKey(group) && !isRemoved(group))
        .map(GroupId::name).toList();
  }
}
