package io.flotilla.cluster.admin;

import static io.flotilla.cluster.planner.ChunkMeter.NO_CHUNKS;

import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.placement.ChunkSurvey;
import io.flotilla.cluster.placement.Plan;
import io.flotilla.cluster.placement.Survey;
import io.flotilla.cluster.planner.ChunkMeter;
import io.flotilla.cluster.planner.Overview;
import io.flotilla.cluster.planner.PlannerClient;
import io.flotilla.cluster.registry.NodeState;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Tells the planner what operators want, and shows what it does, from any node. Thread-safe. */
public final class PlacementAdmin {
  private static final Duration LOOK_AGAIN = Duration.ofMillis(500);
  private static final int MAX_GROUPS_ON_LOOP = 32;

  private final RegistryChanges changes;
  private final PlannerClient planner;
  private final Optional<ChunkMeter> meter;
  private final ClientTime time;

  public PlacementAdmin(GroupClient groups, PlannerClient planner, Optional<ChunkMeter> meter, ClientTime time) {
    this(new RegistryChanges(groups, time.clock()), planner, meter, time);
  }

  private PlacementAdmin(RegistryChanges changes, PlannerClient planner, Optional<ChunkMeter> meter, ClientTime time) {
    this.changes = changes;
    this.planner = planner;
    this.meter = meter;
    this.time = time;
  }

  /** See {@link RegistryChanges#asOf}. */
  public PlacementAdmin asOf(OptionalLong number) {
    return new PlacementAdmin(changes.asOf(number), planner, meter, time);
  }

  /** See {@link RegistryChanges#read}. */
  public CompletionStage<Optional<Registry>> registry() {
    return changes.read();
  }

  /** See {@link PlannerClient#overview}. */
  public CompletionStage<Optional<Overview>> overview() {
    return planner.overview();
  }

  /** See {@link ChunkMeter#measure}. */
  public CompletionStage<ChunkSurvey> chunks(Registry registry) {
    return meter.orElse(NO_CHUNKS).measure(registry);
  }

  /** Moves all replicas and chunks away from a node. Refuses at once if the others cannot take them, because the drain would never end. */
  public CompletionStage<AdminReply> drain(String node, Duration wait) {
    long untilNanos = time.nanos() + wait.toNanos();
    return RegistryChanges.with(planner.overview(), overview -> meter.orElse(NO_CHUNKS).measureRoom(overview.survey().registry())
        .thenComposeAsync(chunks -> obstacleToDrain(overview.survey(), chunks, node)
            .map(obstacle -> new AdminReply.Conflict("%s cannot be drained: %s".formatted(node, obstacle)).now())
            .orElseGet(() -> startDrain(node, wait, untilNanos)), threadForPlan(overview.survey())));
  }

  /** The chunks arrive on an event loop, and a plan for hundreds of groups would hold it. */
  private Executor threadForPlan(Survey survey) {
    return survey.registry().groups().size() > MAX_GROUPS_ON_LOOP ? time.system().executionContext() : Runnable::run;
  }

  private static Optional<String> obstacleToDrain(Survey survey, ChunkSurvey chunks, String node) {
    return Plan.obstacleToDrain(survey, node).or(() -> chunks.obstacleToDrain(survey, node))
        .filter(_ -> !survey.isIn(node, NodeState.DRAINING));
  }

  private CompletionStage<AdminReply> startDrain(String node, Duration wait, long untilNanos) {
    return changes.execute(new RegistryCommand.SetNodeState(node, NodeState.DRAINING), wait, registry -> drained(registry, node))
        .thenCompose(reply -> reply instanceof AdminReply.Done && meter.isPresent() ? awaitChunks(node, untilNanos) : reply.now());
  }

  /** Polls, because the registry does not change when a chunk moves. */
  private CompletionStage<AdminReply> awaitChunks(String node, long untilNanos) {
    return time.repeat(() -> changes.read().thenCompose(read -> read.map(registry -> chunksDrained(registry, node))
            .orElseGet(new AdminReply.InProgress("the group meta does not respond", "nodes/" + node)::now)),
        LOOK_AGAIN, reply -> reply instanceof AdminReply.InProgress && time.until(untilNanos).isPositive());
  }

  private CompletionStage<AdminReply> chunksDrained(Registry registry, String node) {
    return chunks(registry).thenApply(chunks ->
        chunks.remainderOn(node).map(left -> unfinished(registry, node, left)).orElseGet(AdminReply.Done::new));
  }

  private static AdminReply drained(Registry registry, String node) {
    int left = registry.groupsOn(node).size();
    return left == 0 ? new AdminReply.Done() : unfinished(registry, node, "%s has %d replicas left".formatted(node, left));
  }

  private static AdminReply unfinished(Registry registry, String node, String left) {
    return registry.nodes().get(node).state() == NodeState.DRAINING
        ? new AdminReply.InProgress(left, "nodes/" + node)
        : new AdminReply.Conflict("%s was resumed in the meantime".formatted(node));
  }

  /** Ends a drain or a pause. */
  public CompletionStage<AdminReply> resume(String node) {
    return changes.execute(new RegistryCommand.SetNodeState(node, NodeState.ACTIVE));
  }

  /** Keeps the node's replicas for at least this time, even if it is silent. */
  public CompletionStage<AdminReply> pause(String node, Duration time) {
    return changes.execute(new RegistryCommand.SetNodeState(node, NodeState.PAUSED, time));
  }

  /** Removes a node without replicas and chunks. The registry itself checks only the replicas. */
  public CompletionStage<AdminReply> remove(String node) {
    RegistryCommand removal = new RegistryCommand.SetNodeState(node, NodeState.REMOVED);
    if (meter.isEmpty()) {
      return changes.execute(removal);
    }
    return RegistryChanges.with(changes.read(), registry -> chunks(registry).thenCompose(chunks -> chunks.remainderOn(node)
        .filter(_ -> registry.currentNodes().stream().anyMatch(current -> current.id().equals(node)))
        .map(left -> new AdminReply.Conflict("%s cannot be removed before it is drained: %s".formatted(node, left)).now())
        .orElseGet(() -> changes.execute(removal))));
  }

  /** Lets the planner choose the group's members again. */
  public CompletionStage<AdminReply> unpin(String groupId) {
    return changes.execute(new RegistryCommand.UnpinGroup(groupId));
  }

  public CompletionStage<AdminReply> setBalancing(boolean enabled) {
    return changes.execute(new RegistryCommand.SetBalancing(enabled));
  }
}
