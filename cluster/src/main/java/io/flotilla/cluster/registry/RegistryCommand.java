package io.flotilla.cluster.registry;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.text.KnownTexts;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** A change of the {@link Registry}. A sender without a reply can retry: if the change is already made, the retry does no harm. */
public sealed interface RegistryCommand extends RegistryInput {
  RecordCodec<RegistryCommand> CODEC = RecordCodec.of(RegistryCommand.class);

  /**
   * Records the first groups of the cluster. Has no effect if the registry already has groups.
   *
   * @param founders the first nodes, with the ids of their data folders
   */
  record Found(SortedMap<String, SortedSet<String>> votersByGroup, SortedMap<String, String> founders) implements RegistryCommand {
    public Found {
      SortedMap<String, SortedSet<String>> copy = new TreeMap<>();
      votersByGroup.forEach((group, voters) -> copy.put(group, Collections.unmodifiableSortedSet(new TreeSet<>(voters))));
      votersByGroup = Collections.unmodifiableSortedMap(copy);
      founders = Collections.unmodifiableSortedMap(new TreeMap<>(founders));
    }
  }

  /** Records the address and the data folder of a node. Refused from level 2 on, so that no older program can join. */
  record RegisterNode(String id, String host, int port, Optional<String> http, String zone, String folderId) implements RegistryCommand {}

  /** Registers a node, if its program knows the cluster's level. */
  @Since(2)
  record JoinNode(RegisterNode node, int highestLevel) implements RegistryCommand {}

  /** Drains, pauses, resumes or removes a node, or marks it as lost. {@code pause} is only used for {@link NodeState#PAUSED}. */
  record SetNodeState(String id, NodeState state, Duration pause) implements RegistryCommand {
    public SetNodeState(String id, NodeState state) {
      this(id, state, Duration.ZERO);
    }
  }

  /** Allows or forbids the changes that only improve the balance. */
  record SetBalancing(boolean enabled) implements RegistryCommand {}

  /**
   * The planner's commands. They apply only if the registry still has the number that the plan was made for. Otherwise a deposed planner, or a
   * delayed message, could undo what an operator or the next planner has done.
   */
  record Planned(long number, List<RegistryCommand> commands) implements RegistryCommand {}

  /**
   * An operator's command, with the registry's number from before its first copy was sent. It changes no node, group or shard that has changed
   * since. Otherwise a late copy could remove a group that was created again.
   */
  @Since(3)
  record AsOf(long number, RegistryCommand command) implements RegistryCommand {
    /** The command line recognises the refusal of a late request by these words. */
    public static final String OUTDATED = KnownTexts.OUTDATED;
  }

  record AddGroup(String id, SortedSet<String> voters, String requestId, boolean pins) implements RegistryCommand {
    public AddGroup {
      voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
    }
  }

  /** Creates the group of a service, unless it exists. Several nodes may send this at the same time. */
  @Since(2)
  record AddServiceGroup(String id, SortedSet<String> voters) implements RegistryCommand {
    public AddServiceGroup {
      voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
    }
  }

  /** Removes a group. If it has shards, it is only marked as leaving. The planner then moves them away and repeats this command. */
  record RemoveGroup(String id) implements RegistryCommand {}

  /** Removes the group of a service with its data. Always sent inside {@link AsOf}, which names the incarnation. */
  @Since(3)
  record DeleteServiceGroup(String id) implements RegistryCommand {}

  /** An operator's choice of members, which pins the group. */
  record SetMembers(String id, Members members) implements RegistryCommand {}

  /** The planner's choice of members. */
  record PlaceGroup(String id, Members members) implements RegistryCommand {}

  record UnpinGroup(String id) implements RegistryCommand {}

  /** Replaces all replicas that a node has lost or quarantined. {@code folderId} is its current data folder. */
  record RepairNode(String id, String folderId) implements RegistryCommand {}

  /**
   * Marks nodes as lost, and takes them out of these groups. The groups lose their pins, so that they can grow again.
   * A draining node stays draining. Otherwise it would get replicas when it returns.
   *
   * <p>Applies only if the registry still has this number. Otherwise a late copy could take out nodes that have returned.
   */
  @Since(2)
  record RecoverGroups(long number, SortedSet<String> lost, SortedSet<String> groups) implements RegistryCommand {
    public RecoverGroups {
      lost = Collections.unmodifiableSortedSet(new TreeSet<>(lost));
      groups = Collections.unmodifiableSortedSet(new TreeSet<>(groups));
    }
  }

  /** Reports that the group's log has reached the membership desired at {@code desiredNumber}, and that it is committed. */
  record MembersInForce(String id, long desiredNumber) implements RegistryCommand {}

  /** Reports that a node has deleted its replica of a group that it left. */
  record ReplicaRemoved(String id, String node) implements RegistryCommand {}

  /** A change of the shard map. */
  sealed interface ShardCommand extends RegistryCommand {}

  /** Starts a move of a shard to another group. The node that leads {@code meta} then carries it out. */
  record MoveShard(String shard, String group, boolean pins) implements ShardCommand {}

  record UnpinShard(String shard) implements ShardCommand {}

  /** Commits a move: the new group has all keys, and the former one no longer serves them. */
  record ShardHandedOver(long moveNumber) implements ShardCommand {}

  /** Cancels a move that is not committed yet. */
  record CancelMove(long moveNumber, String problem) implements ShardCommand {}

  /** Reports that both groups have finished a committed or cancelled move. */
  record MoveEnded(long moveNumber, long copiedBytes, Duration stall) implements ShardCommand {}

  /** Divides a shard into two. The second one starts at the key {@code at}. */
  record SplitShard(String shard, String at) implements ShardCommand {}

  /** Unites a shard with the next one. */
  record MergeShards(String shard, String next) implements ShardCommand {}
}
