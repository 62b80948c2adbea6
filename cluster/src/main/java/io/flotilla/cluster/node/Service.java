package io.flotilla.cluster.node;

import io.flotilla.cluster.planner.ChunkMeter;
import io.flotilla.cluster.planner.DrainCheck;
import io.flotilla.cluster.planner.ShardMeter;
import io.flotilla.cluster.quota.MeteredStore;
import io.flotilla.raft.machine.StateMachine;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * A part of a node with replicated state, such as the key-value store. Each start of a node creates a new instance, which
 * spawns its actors through the {@link NodeContext}. All methods must be thread-safe.
 */
public interface Service {
  /** Creates the empty state machine of a replica. */
  @FunctionalInterface
  interface MachineFactory {
    /** {@code generation} distinguishes the group from earlier ones with the same id. */
    StateMachine create(String groupId, long generation);
  }

  /**
   * The state machines of the service's groups, by their kind ({@code GroupKinds}). A service that is off must still
   * return them, because a node that lacks the kind of one of its replicas does not start. Their commands and queries must not
   * begin with the byte -128, which belongs to the levels. A sealed interface of records never does.
   */
  default Map<String, MachineFactory> kinds() {
    return Map.of();
  }

  /** Small state inside the group {@code meta}, by its tag. See {@code SectionedStateMachine}. */
  default Map<Byte, Supplier<StateMachine>> sections() {
    return Map.of();
  }

  /** The ids of the service's groups, such as {@code counter_1}. The node creates them, and is not ready until they exist. */
  default SortedSet<String> wantedGroups() {
    return Collections.emptySortedSet();
  }

  /**
   * Called before a group is removed that this node does not want. The removal may still fail, so the service only notes which of its
   * data outside the group belongs to this generation. It returns an obstacle, which continues a sentence that begins with the node's id.
   */
  default CompletionStage<Optional<String>> prepareDeletion(String groupId, long generation) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  /** Measures shards for the planner. Only the service whose groups serve shards has a meter. */
  default Optional<ShardMeter> shardMeter() {
    return Optional.empty();
  }

  /** Counts the service's data for quotas. */
  default Optional<MeteredStore> meteredStore() {
    return Optional.empty();
  }

  /** Counts the chunks that a drain must wait for. Only the file store has a meter, even while it is off. */
  default Optional<ChunkMeter> chunkMeter() {
    return Optional.empty();
  }

  /** Lets a drain wait for other data that the service keeps outside its groups. */
  default Optional<DrainCheck> drainCheck() {
    return Optional.empty();
  }

  /**
   * What the service brings to backups. Each service that stores users' data needs a part, or lines of its own in the
   * file.
   */
  default List<BackupPart> parts() {
    return List.of();
  }

  /** The reasons that {@code /readyz} shows. Empty if the service is ready. */
  default List<String> whyNotReady() {
    return List.of();
  }

  /** The last failure of the group's state machine on this node. {@code /readyz} shows it while the replica is not ready. */
  default Optional<String> lastFailureOf(String groupId) {
    return Optional.empty();
  }

  /** Releases what does not end with the node's actors, such as ports and threads. The replicas still run meanwhile. */
  default CompletionStage<?> stop() {
    return CompletableFuture.completedFuture(null);
  }
}
