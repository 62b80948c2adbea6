package io.flotilla.cluster.node;

import io.flotilla.cluster.Background;
import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.admin.RegistryChanges;
import io.flotilla.cluster.client.LevelClient;
import io.flotilla.cluster.placement.Plan;
import io.flotilla.cluster.placement.Survey;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.codec.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Creates the groups that this node's services want. Each node does that for itself, because a service may be off on the
 * planner's node. The planner looks after the groups from then on, as after any other.
 */
final class WantedGroups implements Service {
  private enum Tick { INSTANCE }

  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final String NOT_YET = "it is being created";
  private static final String REMOVED = "it was removed; restart this node to create it again";

  private final NodeContext node;
  private final List<String> wanted;
  private final LevelClient levels;
  private final RegistryChanges changes;
  private volatile String obstacle = NOT_YET;

  WantedGroups(NodeContext node, ServiceList services) {
    this.node = node;
    this.wanted = services.wantedGroups();
    this.levels = new LevelClient(node.groups());
    this.changes = new RegistryChanges(node.groups(), node.clock());
  }

  /** Spawns an actor that ends once all groups exist. */
  void start() {
    if (!wanted.isEmpty()) {
      node.spawn(creating(), "wanted-groups").tell(Tick.INSTANCE);
    }
  }

  @Override
  public List<String> whyNotReady() {
    return missing().map(groupId -> "%s does not exist: %s".formatted(groupId, obstacle)).toList();
  }

  private Stream<String> missing() {
    return wanted.stream().filter(groupId -> !node.directory().latest().members().containsKey(groupId));
  }

  private Behavior<Tick> creating() {
    return Behaviors.receive((context, tick) -> {
      // The first view has the groups of the node's own record. One of them may have been removed while the node was down.
      boolean knowsRegistry = node.directory().latest().version() > 0;
      Optional<String> next = missing().findFirst();
      if (next.isEmpty() && knowsRegistry) {
        obstacle = REMOVED;
        return Behaviors.stopped();
      }
      CompletionStage<Void> attempt = next.map(groupId -> create(groupId).thenAccept(reply -> obstacle = obstacleIn(reply)))
          .orElseGet(() -> CompletableFuture.completedFuture(null));
      next.ifPresent(groupId -> Background.watch("The creation of " + groupId, attempt));
      context.pipeToSelf(attempt.handle((_, _) -> PAUSE).thenCompose(node.time()::after), (_, _) -> tick);
      return Behaviors.same();
    });
  }

  private CompletionStage<AdminReply> create(String groupId) {
    return RegistryChanges.with(levels.read(Registry.META), level -> {
      if (level < Level.FLOOR) { // Otherwise a node could not go back to a release that lacks the service.
        return new AdminReply.Conflict("the cluster is at level " + level).now();
      }
      if (node.clusterId().isEmpty()) { // The planner's node would refuse the question, and log that.
        return new AdminReply.Conflict("this node does not know the cluster's id yet").now();
      }
      return RegistryChanges.with(node.planner().overview(), overview -> place(groupId, overview.survey()));
    });
  }

  /** Waits until all founders have registered. Otherwise the first one could create the group with a single replica. */
  private CompletionStage<AdminReply> place(String groupId, Survey survey) {
    Registry registry = survey.registry();
    boolean areAllKnown = registry.nodes().keySet().containsAll(registry.groups().get(Registry.META).replicas().keySet());
    return Plan.nodesFor(survey, groupId).filter(_ -> areAllKnown)
        .map(voters -> changes.execute(new RegistryCommand.AddServiceGroup(groupId, voters)))
        .orElseGet(new AdminReply.Conflict("too few nodes are active and have room for its replicas")::now);
  }

  private static String obstacleIn(AdminReply reply) {
    return switch (reply) {
      case AdminReply.Conflict(var detail) -> detail;
      case AdminReply.Invalid(var detail) -> detail;
      case AdminReply.NotFound(var detail) -> detail;
      case AdminReply.Unavailable(var detail) -> detail;
      case AdminReply.Done _, AdminReply.InProgress _, AdminReply.OutcomeUnknown _ -> NOT_YET;
    };
  }
}
