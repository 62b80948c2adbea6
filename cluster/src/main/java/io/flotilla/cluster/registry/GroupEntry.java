package io.flotilla.cluster.registry;

import io.flotilla.raft.PeerId;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One Raft group in the registry. The registry has the <em>desired</em> members. The actual members are in the group's own log. The node that leads
 * the group reports once the two agree.
 *
 * @param createdNumber the registry's number when the group was created; distinguishes the group from an earlier one with the same name
 * @param requestId identifies the request that created the group, so that a retry is recognised
 * @param foundingVoters the first membership in the group's log
 * @param desired the members that the planner or an operator wants
 * @param desiredNumber the registry's number when {@code desired} was set
 * @param inForce the members that the group's log had when it last completed a change
 * @param settled whether {@code inForce} was reported for {@code desiredNumber}, so that nothing is left to change
 * @param replicas by node, each replica that exists or will exist. A replica of an abandoned change stays here until the group has settled
 * @param departing nodes that left the group and have not yet confirmed that their replica is deleted. They cannot join again before that,
 *     because a node holds only one replica of a group
 * @param pinned whether an operator has chosen the members. The planner then replaces only those that are drained or lost
 * @param leaving whether the group will be removed once its shards have moved away
 */
public record GroupEntry(String id, long createdNumber, String requestId, SortedSet<String> foundingVoters, Members desired,
    long desiredNumber, Members inForce, boolean settled, SortedMap<String, ReplicaEntry> replicas, SortedSet<String> departing,
    boolean pinned, boolean leaving) {
  public GroupEntry {
    foundingVoters = frozen(foundingVoters);
    replicas = Collections.unmodifiableSortedMap(new TreeMap<>(replicas));
    departing = frozen(departing);
  }

  /**
   * Creates a new group.
   *
   * @param founders its first replicas, by node
   */
  static GroupEntry founded(String id, long number, String requestId, SortedMap<String, ReplicaEntry> founders) {
    Members members = Members.ofVoters(founders.keySet());
    return new GroupEntry(id, number, requestId, members.voters(), members, number, members, false, founders, new TreeSet<>(), false, false);
  }

  /** Distinguishes the group from earlier ones with the same id. It is 0 for the first groups, which start before there is a registry. */
  public long generation() {
    return requestId.isEmpty() ? 0 : createdNumber;
  }

  /** Whether the group has never had a leader. */
  public boolean isStarting() {
    return !settled && desiredNumber == createdNumber;
  }

  /** Whether shards may move to this group. */
  public boolean takesShards() {
    return !leaving && GroupKinds.isKv(id);
  }

  GroupEntry withPin(boolean isPinned) {
    return new GroupEntry(id, createdNumber, requestId, foundingVoters, desired, desiredNumber, inForce, settled, replicas, departing, isPinned, leaving);
  }

  GroupEntry withLeaving() {
    return new GroupEntry(id, createdNumber, requestId, foundingVoters, desired, desiredNumber, inForce, settled, replicas, departing, pinned, true);
  }

  /**
   * The group with other desired members.
   *
   * @param fresh a new replica for each member. It is used only if the node has none yet
   */
  GroupEntry withDesired(Members members, long number, SortedMap<String, ReplicaEntry> fresh) {
    SortedMap<String, ReplicaEntry> more = new TreeMap<>(fresh);
    more.putAll(replicas);
    return new GroupEntry(id, createdNumber, requestId, foundingVoters, members, number, inForce, false, more, departing, pinned, leaving);
  }

  /** The group on its surviving members. Voters that were about to leave stay, because few copies are left. Unchanged if no copy is left. */
  GroupEntry withoutLost(Set<String> lost, long number) {
    List<String> survivors = Stream.concat(inForce.voters().stream(), desired.voters().stream()).distinct()
        .filter(node -> !lost.contains(node)).toList();
    List<String> copies = survivors.stream().filter(node -> !PeerId.isWitness(node)).toList();
    List<String> voters = Members.ofVoters(survivors).witnessProblem().isEmpty() ? survivors : copies;
    List<String> learners = desired.learners().stream().filter(node -> !lost.contains(node) && !voters.contains(node)).toList();
    return copies.isEmpty() ? this : withDesired(Members.of(voters, learners), number, replicas).withPin(false);
  }

  /** The group with a new replica instead of the one that a node has lost. */
  GroupEntry withReplaced(String node, ReplicaEntry replica, long number) {
    SortedMap<String, ReplicaEntry> others = new TreeMap<>(replicas);
    others.put(node, replica);
    return new GroupEntry(id, createdNumber, requestId, foundingVoters, desired, number, inForce, false, others, departing, pinned, leaving);
  }

  GroupEntry withQuarantined(String node) {
    SortedMap<String, ReplicaEntry> marked = new TreeMap<>(replicas);
    marked.put(node, replicas.get(node).quarantined());
    return new GroupEntry(id, createdNumber, requestId, foundingVoters, desired, desiredNumber, inForce, settled, marked, departing, pinned, leaving);
  }

  public boolean isQuarantinedOn(String node) {
    return replicas.containsKey(node) && replicas.get(node).isQuarantined();
  }

  /** The group after its log has reached the {@code desired} membership. All other nodes may delete their replicas. */
  GroupEntry withDesiredInForce() {
    SortedSet<String> former = new TreeSet<>(departing);
    former.addAll(replicas.keySet());
    former.removeAll(desired.all());
    SortedMap<String, ReplicaEntry> remaining = new TreeMap<>(replicas);
    remaining.keySet().retainAll(desired.all());
    return new GroupEntry(id, createdNumber, requestId, foundingVoters, desired, desiredNumber, desired, true, remaining, former, pinned, leaving);
  }

  GroupEntry withoutDeparting(String node) {
    SortedSet<String> remaining = new TreeSet<>(departing);
    remaining.remove(node);
    return new GroupEntry(id, createdNumber, requestId, foundingVoters, desired, desiredNumber, inForce, settled, replicas, remaining, pinned, leaving);
  }

  /** The id of the node's replica in the group's log. */
  public PeerId peer(String node) {
    return new PeerId(node, replicas.get(node).number());
  }

  private static SortedSet<String> frozen(SortedSet<String> set) {
    return Collections.unmodifiableSortedSet(new TreeSet<>(set));
  }
}
