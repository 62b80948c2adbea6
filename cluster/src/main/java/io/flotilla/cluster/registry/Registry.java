package io.flotilla.cluster.registry;

import io.flotilla.cluster.MetaGroup;
import io.flotilla.cluster.registry.RegistryReply.Reason;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.codec.RecordCodec;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.machine.RecordStateMachine.Outcome;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The nodes and groups of the cluster. Immutable; {@link #apply} returns the next version.
 *
 * @param number grows by one with each change
 * @param nodes by id
 * @param groups by id
 * @param removedGroups removed groups, with the nodes that have not yet confirmed that their replica is deleted
 * @param balancing whether the planner may improve the balance. Empty until an operator decides: the configuration applies
 */
public record Registry(long number, SortedMap<String, NodeEntry> nodes, SortedMap<String, GroupEntry> groups,
    SortedMap<String, SortedSet<String>> removedGroups, ShardMap shards, ShardHistory history, Optional<Boolean> balancing) {
  /** The group that replicates the registry. */
  public static final String META = MetaGroup.ID;

  public static final Registry EMPTY =
      new Registry(0, new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), ShardMap.FIRST, ShardHistory.NONE, Optional.empty());
  public static final RecordCodec<Registry> CODEC = RecordCodec.of(Registry.class);

  /** The rule of {@link #isValidId}, for error messages. */
  public static final String ID_RULE = "1 to 32 lower-case letters, digits and hyphens, not a hyphen first";

  /** The rule of {@link #isValidNodeId}, for error messages. */
  public static final String NODE_ID_RULE = ID_RULE + ", and then " + PeerId.WITNESS_SUFFIX + " for a witness";

  /** The most groups in addition to {@code meta}. The registry travels in one message, so it must stay small. */
  public static final int MAX_GROUPS = 1_000;

  /** The same below level 3, and so for the groups with which a cluster is founded. */
  public static final int MAX_FIRST_GROUPS = 512;

  /** Each node has connections to all others, and sends each a heartbeat every second. */
  public static final int MAX_NODES = 250;

  /** Ids are parts of actor paths and persistence ids, so other characters are not safe. */
  private static final Pattern ID = Pattern.compile("[a-z0-9][a-z0-9-]{0,31}");

  public Registry {
    nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
    groups = Collections.unmodifiableSortedMap(new TreeMap<>(groups));
    removedGroups = Collections.unmodifiableSortedMap(new TreeMap<>(removedGroups));
  }

  /** Whether an operator may give a data node or a group this id. The groups of services have others: see {@link GroupKinds}. */
  public static boolean isValidId(String id) {
    return ID.matcher(id).matches();
  }

  /** Whether a data node or a witness may have this id. */
  public static boolean isValidNodeId(String id) {
    return isValidId(PeerId.isWitness(id) ? id.substring(0, id.length() - PeerId.WITNESS_SUFFIX.length()) : id);
  }

  /** The nodes that were not removed, ordered by id. */
  public List<NodeEntry> currentNodes() {
    return nodes.values().stream().filter(node -> node.state() != NodeState.REMOVED).toList();
  }

  public boolean hasReplica(String groupId, String node) {
    return groups.containsKey(groupId) && groups.get(groupId).replicas().containsKey(node);
  }

  /** False for a replica that has been replaced. */
  public boolean hasReplica(String groupId, PeerId replica) {
    return hasReplica(groupId, replica.node()) && groups.get(groupId).peer(replica.node()).equals(replica);
  }

  /** The groups that have a replica on the node, or are getting one. */
  public List<String> groupsOn(String node) {
    return groups.keySet().stream().filter(groupId -> hasReplica(groupId, node)).toList();
  }

  /** The shard map when the registry had this number. Empty if it is no longer known. */
  public Optional<ShardMap> shardsAt(long earlier) {
    return history.mapAt(earlier, shards);
  }

  public Outcome<Registry, RegistryReply> apply(RegistryCommand command) {
    Optional<String> invalid = idsIn(command).filter(id -> !isValidIn(command, id) && !namesServiceGroup(command, id)).findFirst();
    return invalid.isPresent() ? refused(Reason.INVALID, "an id must be %s, not '%s'", ID_RULE, invalid.get()) : applyValid(command);
  }

  /** A new group must not get the id of a witness. */
  private static boolean isValidIn(RegistryCommand command, String id) {
    boolean namesNewGroup = (command instanceof RegistryCommand.AddGroup add && add.id().equals(id))
        || (command instanceof RegistryCommand.Found found && found.votersByGroup().containsKey(id));
    return namesNewGroup ? isValidId(id) : isValidNodeId(id);
  }

  static boolean namesWitness(RegistryCommand command) {
    return idsIn(command).anyMatch(PeerId::isWitness);
  }

  /** Only an existing or a deleted group counts. So a command from before the groups of services is refused as it was then. */
  private boolean namesServiceGroup(RegistryCommand command, String id) {
    boolean namesNode = command instanceof RegistryCommand.RegisterNode || command instanceof RegistryCommand.JoinNode;
    boolean confirmsDeletion = command instanceof RegistryCommand.ReplicaRemoved && GroupKinds.isOfService(id);
    return confirmsDeletion || (!namesNode && groups.containsKey(id));
  }

  private static Stream<String> idsIn(RegistryCommand command) {
    return switch (command) {
      case RegistryCommand.Found(var votersByGroup, _) ->
          Stream.concat(votersByGroup.keySet().stream(), votersByGroup.values().stream().flatMap(Collection::stream));
      case RegistryCommand.RegisterNode register -> Stream.of(register.id());
      case RegistryCommand.JoinNode join -> idsIn(join.node());
      case RegistryCommand.AddGroup add -> Stream.concat(Stream.of(add.id()), add.voters().stream());
      case RegistryCommand.AddServiceGroup add -> add.voters().stream();
      case RegistryCommand.RemoveGroup(var id) -> Stream.of(id);
      case RegistryCommand.SetMembers(var id, var members) -> Stream.concat(Stream.of(id), members.all().stream());
      case RegistryCommand.RepairNode(var id, _) -> Stream.of(id);
      case RegistryCommand.MembersInForce report -> Stream.of(report.id());
      case RegistryCommand.ReplicaRemoved(var id, var node) -> Stream.of(id, node);
      case RegistryCommand.ShardCommand _, RegistryCommand.SetNodeState _, RegistryCommand.SetBalancing _, RegistryCommand.Planned _,
          RegistryCommand.PlaceGroup _, RegistryCommand.UnpinGroup _, RegistryCommand.RecoverGroups _,
          RegistryCommand.AsOf _, RegistryCommand.DeleteServiceGroup _ -> Stream.empty();
    };
  }

  private Outcome<Registry, RegistryReply> applyValid(RegistryCommand command) {
    return switch (command) {
      case RegistryCommand.Found found -> onFound(found);
      case RegistryCommand.RegisterNode register -> onRegisterNode(register);
      case RegistryCommand.JoinNode join -> onRegisterNode(join.node());
      case RegistryCommand.AddGroup add -> onAddGroup(add);
      case RegistryCommand.AddServiceGroup add -> onAddServiceGroup(add);
      case RegistryCommand.RemoveGroup remove -> onRemoveGroup(remove.id());
      case RegistryCommand.DeleteServiceGroup(var id) ->
          GroupKinds.isOfService(id) && groups.containsKey(id) ? withoutGroup(groups.get(id)) : noGroup(id);
      case RegistryCommand.SetMembers set -> onSetMembers(set.id(), set.members(), true);
      case RegistryCommand.PlaceGroup place -> onSetMembers(place.id(), place.members(), false);
      case RegistryCommand.UnpinGroup(var id) -> groups.containsKey(id) ? withGroup(groups.get(id).withPin(false)) : noGroup(id);
      case RegistryCommand.SetNodeState set -> onSetNodeState(set);
      case RegistryCommand.SetBalancing(var enabled) ->
          next(new Registry(number + 1, nodes, groups, removedGroups, shards, history, Optional.of(enabled)));
      case RegistryCommand.Planned planned -> onPlanned(planned);
      case RegistryCommand.AsOf(var seen, var decided) -> LateCommands.apply(this, seen, decided);
      case RegistryCommand.RepairNode repair -> onRepairNode(repair.id(), repair.folderId());
      case RegistryCommand.RecoverGroups recover -> onRecoverGroups(recover);
      case RegistryCommand.MembersInForce report -> onMembersInForce(report);
      case RegistryCommand.ReplicaRemoved removed -> onReplicaRemoved(removed.id(), removed.node());
      case RegistryCommand.ShardCommand shards -> ShardCommands.apply(this, shards);
    };
  }

  private Outcome<Registry, RegistryReply> onPlanned(RegistryCommand.Planned planned) {
    if (planned.number() != number) {
      return refused(Reason.CONFLICT, "the plan was made for number %d of the registry, which now has number %d", planned.number(), number);
    }
    Registry changed = this;
    for (RegistryCommand command : planned.commands()) {
      changed = changed.apply(command).next();
    }
    return next(changed);
  }

  private Outcome<Registry, RegistryReply> onFound(RegistryCommand.Found found) {
    if (!groups.isEmpty()) {
      return unchanged();
    }
    SortedMap<String, GroupEntry> founded = new TreeMap<>();
    found.votersByGroup().forEach((id, voters) -> {
      SortedMap<String, ReplicaEntry> replicas = new TreeMap<>();
      voters.forEach(node -> replicas.put(node, new ReplicaEntry(0, found.founders().getOrDefault(node, ""))));
      founded.put(id, GroupEntry.founded(id, number + 1, "", replicas).withDesiredInForce());
    });
    return changed(nodes, founded, removedGroups);
  }

  private Outcome<Registry, RegistryReply> onRegisterNode(RegistryCommand.RegisterNode register) {
    NodeEntry fresh = new NodeEntry(register.id(), register.host(), register.port(), register.http(), register.zone(), register.folderId(),
        NodeState.ACTIVE, number + 1, Duration.ZERO);
    NodeEntry known = nodes.get(register.id());
    boolean isNew = known == null || (known.state() == NodeState.REMOVED && !known.folderId().equals(register.folderId()));
    NodeEntry entry = isNew ? fresh : fresh.withState(known.state(), known.stateNumber(), known.pause());
    return entry.equals(known) ? unchanged() : withNode(entry);
  }

  private Outcome<Registry, RegistryReply> onSetNodeState(RegistryCommand.SetNodeState set) {
    NodeEntry node = nodes.get(set.id());
    if (node != null && node.state() == set.state() && set.state() != NodeState.PAUSED) {
      return unchanged();
    }
    if (node == null || node.state() == NodeState.REMOVED) {
      return noNodes(List.of(set.id()));
    }
    if (set.state() == NodeState.PAUSED && node.state() == NodeState.DRAINING) {
      return refused(Reason.CONFLICT, "%s cannot be paused: it is draining; resume it first", node.id());
    }
    NodeEntry changed = node.withState(set.state(), number + 1, set.pause());
    return set.state() == NodeState.REMOVED ? onRemoveNode(changed) : withNode(changed);
  }

  /** A removed node may be dead, so the registry no longer waits until it has deleted its former replicas. */
  private Outcome<Registry, RegistryReply> onRemoveNode(NodeEntry node) {
    if (!groupsOn(node.id()).isEmpty()) {
      return refused(Reason.CONFLICT, "%s cannot be removed before it is drained: it has replicas of %s", node.id(), groupsOn(node.id()));
    }
    Registry changed = this;
    for (String groupId : Stream.concat(groups.keySet().stream(), removedGroups.keySet().stream()).toList()) {
      changed = changed.onReplicaRemoved(groupId, node.id()).next();
    }
    return changed.withNode(node);
  }

  private Outcome<Registry, RegistryReply> withNode(NodeEntry node) {
    SortedMap<String, NodeEntry> more = new TreeMap<>(nodes);
    more.put(node.id(), node);
    return changed(more, groups, removedGroups);
  }

  /** The group's id serves as the id of the request, so the second node that asks changes nothing. */
  private Outcome<Registry, RegistryReply> onAddServiceGroup(RegistryCommand.AddServiceGroup add) {
    return GroupKinds.isOfService(add.id()) ? onAddGroup(new RegistryCommand.AddGroup(add.id(), add.voters(), add.id(), false))
        : refused(Reason.INVALID, "the id of a service's group must be %s, not '%s'", GroupKinds.SERVICE_ID_RULE, add.id());
  }

  private Outcome<Registry, RegistryReply> onAddGroup(RegistryCommand.AddGroup add) {
    String id = add.id();
    if (add.voters().isEmpty()) {
      return refused(Reason.INVALID, "a group must have at least one replica");
    }
    Optional<String> problem = Members.ofVoters(add.voters()).witnessProblem();
    if (problem.isPresent()) {
      return refused(Reason.INVALID, "%s", problem.get());
    }
    GroupEntry known = groups.get(id);
    if (known != null) {
      return known.requestId().equals(add.requestId())
          ? unchanged() : refused(Reason.CONFLICT, "group %s already exists", id);
    }
    if (removedGroups.containsKey(id)) {
      return refused(Reason.CONFLICT, "group %s was removed, and its data is still being deleted on %s", id,
          removedGroups.get(id));
    }
    List<String> unknown = unknownNodes(add.voters());
    if (!unknown.isEmpty()) {
      return noNodes(unknown);
    }
    if (groups.size() > MAX_GROUPS) {
      return refused(Reason.CONFLICT, "there are already %d groups, which is the maximum", MAX_GROUPS);
    }
    return refusalIfDraining(add.voters().stream())
        .orElseGet(() -> withGroup(GroupEntry.founded(id, number + 1, add.requestId(), newReplicas(add.voters())).withPin(add.pins())));
  }

  private Optional<Outcome<Registry, RegistryReply>> refusalIfDraining(Stream<String> newMembers) {
    return newMembers.filter(node -> nodes.get(node).state() == NodeState.DRAINING).findFirst()
        .map(node -> refused(Reason.CONFLICT, "%s is draining, so it takes no new replicas", node));
  }

  private SortedMap<String, ReplicaEntry> newReplicas(Collection<String> ids) {
    SortedMap<String, ReplicaEntry> replicas = new TreeMap<>();
    ids.forEach(node -> replicas.put(node, newReplica(node)));
    return replicas;
  }

  private ReplicaEntry newReplica(String node) {
    return new ReplicaEntry(number + 1, nodes.get(node).folderId());
  }

  private Outcome<Registry, RegistryReply> onRemoveGroup(String id) {
    if (removedGroups.containsKey(id)) {
      return unchanged();
    }
    GroupEntry group = groups.get(id);
    if (group == null) {
      return noGroup(id);
    }
    if (id.equals(META)) {
      return refused(Reason.CONFLICT, "meta cannot be removed: it holds the registry of nodes and groups");
    }
    if (GroupKinds.isOfService(id)) {
      return refused(Reason.CONFLICT, "%s cannot be removed: it holds the data of the service %s", id, GroupKinds.of(id));
    }
    if (groups.values().stream().noneMatch(other -> other.takesShards() && !other.id().equals(id))) {
      return refused(Reason.CONFLICT, "%s cannot be removed: no other group could take its shards", id);
    }
    return shards.uses(id) ? withGroup(group.withLeaving()) : withoutGroup(group);
  }

  private Outcome<Registry, RegistryReply> withoutGroup(GroupEntry group) {
    SortedMap<String, GroupEntry> fewer = new TreeMap<>(groups);
    fewer.remove(group.id());
    SortedSet<String> holders = new TreeSet<>(group.replicas().keySet());
    holders.addAll(group.departing());
    SortedMap<String, SortedSet<String>> removed = new TreeMap<>(removedGroups);
    removed.put(group.id(), holders);
    return changed(nodes, fewer, removed);
  }

  private Outcome<Registry, RegistryReply> onSetMembers(String id, Members members, boolean pins) {
    GroupEntry group = groups.get(id);
    if (group == null) {
      return noGroup(id);
    }
    if (members.voters().isEmpty()) {
      return refused(Reason.INVALID, "a group must have at least one voter");
    }
    if (!members.namedTwice().isEmpty()) {
      return refused(Reason.INVALID, "%s cannot be both voter and learner", members.namedTwice());
    }
    Optional<String> problem = members.witnessProblem();
    if (problem.isPresent()) {
      return refused(Reason.INVALID, "%s", problem.get());
    }
    List<String> unknown = unknownNodes(members.all());
    if (!unknown.isEmpty()) {
      return noNodes(unknown);
    }
    GroupEntry chosen = group.withPin(pins || group.pinned());
    if (members.equals(group.desired())) {
      return withGroup(chosen);
    }
    List<String> departing = members.all().stream().filter(node -> group.departing().contains(node)).toList();
    if (!departing.isEmpty()) {
      return refused(Reason.CONFLICT, "%s must first delete the former replica of %s", departing, id);
    }
    return refusalIfDraining(members.all().stream().filter(node -> !hasReplica(id, node)))
        .orElseGet(() -> withGroup(chosen.withDesired(members, number + 1, newReplicas(members.all()))));
  }

  private Outcome<Registry, RegistryReply> onRepairNode(String id, String folderId) {
    if (!nodes.containsKey(id)) {
      return noNodes(List.of(id));
    }
    SortedMap<String, GroupEntry> repaired = new TreeMap<>(groups);
    groups.values().stream().filter(group -> group.replicas().containsKey(id) && !group.replicas().get(id).folderId().equals(folderId))
        .forEach(group -> repaired.put(group.id(), group.withReplaced(id, new ReplicaEntry(number + 1, folderId), number + 1)));
    return repaired.equals(groups) ? unchanged() : changed(nodes, repaired, removedGroups);
  }

  private Outcome<Registry, RegistryReply> onRecoverGroups(RegistryCommand.RecoverGroups recover) {
    if (recover.number() != number) {
      return refused(Reason.CONFLICT, "the recovery is for number %d of the registry, which now has number %d", recover.number(), number);
    }
    SortedMap<String, NodeEntry> marked = new TreeMap<>(nodes);
    currentNodes().stream().filter(node -> recover.lost().contains(node.id()))
        .filter(node -> node.state() == NodeState.ACTIVE || node.state() == NodeState.PAUSED)
        .forEach(node -> marked.put(node.id(), node.withState(NodeState.LOST, number + 1, Duration.ZERO)));
    SortedMap<String, GroupEntry> shrunk = new TreeMap<>(groups);
    recover.groups().forEach(id -> shrunk.computeIfPresent(id, (_, group) -> group.withoutLost(recover.lost(), number + 1)));
    return marked.equals(nodes) && shrunk.equals(groups) ? unchanged() : changed(marked, shrunk, removedGroups);
  }

  private Outcome<Registry, RegistryReply> onMembersInForce(RegistryCommand.MembersInForce report) {
    GroupEntry group = groups.get(report.id());
    // Ignores a report for an earlier desired membership, because the group may have changed since.
    return group == null || group.settled() || group.desiredNumber() != report.desiredNumber()
        ? unchanged() : withGroup(group.withDesiredInForce());
  }

  private Outcome<Registry, RegistryReply> onReplicaRemoved(String id, String node) {
    if (removedGroups.containsKey(id) && removedGroups.get(id).contains(node)) {
      SortedMap<String, SortedSet<String>> fewer = new TreeMap<>(removedGroups);
      SortedSet<String> holders = new TreeSet<>(removedGroups.get(id));
      holders.remove(node);
      if (holders.isEmpty()) {
        fewer.remove(id);
      } else {
        fewer.put(id, holders);
      }
      return changed(nodes, groups, fewer);
    }
    GroupEntry group = groups.get(id);
    return group == null || !group.departing().contains(node) ? unchanged() : withGroup(group.withoutDeparting(node));
  }

  Outcome<Registry, RegistryReply> onReplicaQuarantined(String id, PeerId replica) {
    return hasReplica(id, replica) ? withGroup(groups.get(id).withQuarantined(replica.node())) : unchanged();
  }

  private List<String> unknownNodes(Collection<String> ids) {
    return ids.stream().filter(id -> !nodes.containsKey(id) || nodes.get(id).state() == NodeState.REMOVED).toList();
  }

  private Outcome<Registry, RegistryReply> withGroup(GroupEntry group) {
    SortedMap<String, GroupEntry> more = new TreeMap<>(groups);
    return group.equals(more.put(group.id(), group)) ? unchanged() : changed(nodes, more, removedGroups);
  }

  private Outcome<Registry, RegistryReply> changed(SortedMap<String, NodeEntry> newNodes, SortedMap<String, GroupEntry> newGroups,
      SortedMap<String, SortedSet<String>> newRemovedGroups) {
    return next(new Registry(number + 1, newNodes, newGroups, newRemovedGroups, shards, history, balancing));
  }

  private static Outcome<Registry, RegistryReply> next(Registry next) {
    return new Outcome<>(next, new RegistryReply.Accepted(next.number));
  }

  Outcome<Registry, RegistryReply> withShards(ShardMap changed) {
    return withShards(changed, history);
  }

  Outcome<Registry, RegistryReply> withShards(ShardMap changed, ShardHistory earlier) {
    return changed.equals(shards) ? unchanged()
        : next(new Registry(number + 1, nodes, groups, removedGroups, changed, earlier.withChange(number + 1, shards, changed), balancing));
  }

  Outcome<Registry, RegistryReply> unchanged() {
    return new Outcome<>(this, new RegistryReply.Accepted(number));
  }

  private Outcome<Registry, RegistryReply> noNodes(List<String> unknown) {
    return refused(Reason.NOT_FOUND, "node %s does not exist; existing nodes: %s", unknown, currentNodes().stream().map(NodeEntry::id).toList());
  }

  Outcome<Registry, RegistryReply> noGroup(String id) {
    return refused(Reason.NOT_FOUND, "group %s does not exist; existing groups: %s", id, groups.keySet());
  }

  Outcome<Registry, RegistryReply> refused(Reason reason, String format, Object... values) {
    return new Outcome<>(this, new RegistryReply.Refused(reason, format.formatted(values)));
  }
}
