package io.flotilla.cluster.registry;

import io.flotilla.cluster.registry.RegistryReply.Reason;
import io.flotilla.raft.machine.RecordStateMachine.Outcome;
import java.util.Optional;

/** Applies {@link RegistryCommand.AsOf}. A repeated command succeeds without a change, and a late one is refused. */
final class LateCommands {
  private final Registry registry;
  private final long seen;

  private LateCommands(Registry registry, long seen) {
    this.registry = registry;
    this.seen = seen;
  }

  static Outcome<Registry, RegistryReply> apply(Registry registry, long seen, RegistryCommand command) {
    if (seen > registry.number()) {
      return registry.refused(Reason.INVALID, "the request is as of number %d, but the registry has only reached %d", seen, registry.number());
    }
    LateCommands late = new LateCommands(registry, seen);
    if (late.isRepeated(command)) {
      return registry.unchanged();
    }
    Outcome<Registry, RegistryReply> outcome = registry.apply(command);
    return outcome.next().number() == registry.number() ? outcome : late.changedSubject(command)
        .map(subject -> registry.refused(Reason.CONFLICT, "%s has %s; check it before you try again", subject, RegistryCommand.AsOf.OUTDATED))
        .orElse(outcome);
  }

  /** All other commands succeed without a change anyway, if they are repeated. */
  private boolean isRepeated(RegistryCommand command) {
    return switch (command) {
      case RegistryCommand.RemoveGroup(var id) -> isGone(id);
      case RegistryCommand.DeleteServiceGroup(var id) -> isGone(id);
      case RegistryCommand.SetNodeState(var id, var state, var pause) -> Optional.ofNullable(registry.nodes().get(id))
          .filter(node -> node.stateNumber() > seen && node.state() == state && node.pause().equals(pause)).isPresent();
      default -> false;
    };
  }

  /** The registry forgets removed groups. If it has not changed at all, the sender has named a group that did not exist. */
  private boolean isGone(String groupId) {
    return !registry.groups().containsKey(groupId) && registry.number() > seen;
  }

  /** Only for a command that changes the registry, so its subject exists. */
  private Optional<String> changedSubject(RegistryCommand command) {
    return switch (command) {
      case RegistryCommand.RemoveGroup(var id) -> ifCreatedAgain(id);
      case RegistryCommand.DeleteServiceGroup(var id) -> ifCreatedAgain(id);
      case RegistryCommand.SetMembers(var id, _) -> ifMembersChanged(id);
      case RegistryCommand.UnpinGroup(var id) -> ifMembersChanged(id);
      case RegistryCommand.SetNodeState set -> named("node " + set.id(), registry.nodes().get(set.id()).stateNumber() > seen);
      case RegistryCommand.RepairNode(var id, var folderId) -> named("node " + id, wouldReplaceNewerReplica(id, folderId));
      case RegistryCommand.MoveShard move -> ifShardChanged(move.shard());
      case RegistryCommand.UnpinShard(var id) -> ifShardChanged(id);
      case RegistryCommand.SplitShard(var id, _) -> ifShardChanged(id);
      case RegistryCommand.MergeShards(var id, _) -> ifShardChanged(id);
      default -> named("the registry", registry.number() > seen);
    };
  }

  private Optional<String> ifCreatedAgain(String groupId) {
    return named("group " + groupId, registry.groups().get(groupId).createdNumber() > seen);
  }

  private Optional<String> ifMembersChanged(String groupId) {
    return named("group " + groupId, registry.groups().get(groupId).desiredNumber() > seen);
  }

  private boolean wouldReplaceNewerReplica(String node, String folderId) {
    return registry.groupsOn(node).stream().map(groupId -> registry.groups().get(groupId).replicas().get(node))
        .anyMatch(replica -> replica.number() > seen && !replica.folderId().equals(folderId));
  }

  private Optional<String> ifShardChanged(String shardId) {
    return named("shard " + shardId, registry.history().hasChanged(shardId, seen, registry.shards()));
  }

  private static Optional<String> named(String subject, boolean hasChanged) {
    return hasChanged ? Optional.of(subject) : Optional.empty();
  }
}
