package io.flotilla.cluster.admin;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.Background;
import io.flotilla.cluster.NodeAnswer;
import io.flotilla.cluster.NodeQuestions;
import io.flotilla.cluster.NodeQuestions.Target;
import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.codec.Since;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Removes the group of a service or of an application, with its data. Every node must agree first. Otherwise a node that still uses
 * the group would lose its data, or create it again. Thread-safe.
 */
public final class GroupDeletion {
  /** The name of the actor that answers {@link Prepare} on each node. */
  public static final String NAME = "group-deletion";
  private static final Target<Prepare, Prepared> PREPARER = Target.always(NAME, Duration.ofSeconds(5));

  @Since(3)
  public record Prepare(String groupId, long generation, ActorRef<Prepared> replyTo) {}

  /** {@code obstacle} continues a sentence that begins with the node's id. Empty: the node agrees. */
  @Since(3)
  public record Prepared(Optional<String> obstacle) {}

  private final NodeQuestions questions;
  private final RegistryChanges changes;

  public GroupDeletion(NodeQuestions questions, RegistryChanges changes) {
    this.questions = questions;
    this.changes = changes;
  }

  /** Completes once all nodes have deleted their replicas. */
  public CompletionStage<AdminReply> delete(String groupId) {
    if (!GroupKinds.isOfService(groupId)) {
      return new AdminReply.Invalid("%s is not the group of a service or an application, so its data cannot be deleted".formatted(groupId)).now();
    }
    return RegistryChanges.with(changes.read(), registry -> delete(groupId, registry));
  }

  private CompletionStage<AdminReply> delete(String groupId, Registry registry) {
    long seen = changes.seenNumber(registry);
    GroupEntry group = registry.groups().get(groupId);
    if (group == null && seen == registry.number()) {
      return registry.removedGroups().containsKey(groupId) ? progress(registry, groupId).now()
          : new AdminReply.NotFound("group %s does not exist; existing groups: %s".formatted(groupId, registry.groups().keySet())).now();
    }
    List<NodeEntry> asked = group == null ? List.of() : registry.currentNodes();
    return Asks.gather(asked.stream().map(node -> obstacleOn(node.id(), group))).thenCompose(answers -> {
      List<String> obstacles = answers.stream().flatMap(Optional::stream).toList();
      return !obstacles.isEmpty() ? new AdminReply.Conflict("%s cannot be removed: %s".formatted(groupId, String.join("; ", obstacles))).now()
          : changes.asOf(OptionalLong.of(seen))
              .execute(new RegistryCommand.DeleteServiceGroup(groupId), RegistryChanges.WAIT, latest -> progress(latest, groupId));
    });
  }

  private CompletionStage<Optional<String>> obstacleOn(String node, GroupEntry group) {
    Prepared silent = new Prepared(Optional.of("does not respond, and may still use the group (start it, or drain and remove it)"));
    return questions.ask(node, PREPARER, replyTo -> new Prepare(group.id(), group.generation(), replyTo))
        .thenApply(NodeAnswer::ifAnswered)
        .thenApply(answer -> answer.orElse(silent).obstacle().map(obstacle -> node + " " + obstacle));
  }

  private static AdminReply progress(Registry registry, String groupId) {
    SortedSet<String> holders = registry.removedGroups().get(groupId);
    return holders == null ? new AdminReply.Done()
        : new AdminReply.InProgress("%s is removed, but %s must still delete its data".formatted(groupId, holders), "nodes/" + holders.first());
  }

  /** The actor that answers. {@code prepare} gets the group's id and generation, and returns the obstacle. */
  public static Behavior<Prepare> serve(BiFunction<String, Long, CompletionStage<Optional<String>>> prepare) {
    return Behaviors.receive((_, request) -> {
      Background.watch("The preparation for the removal of " + request.groupId(),
          prepare.apply(request.groupId(), request.generation()).thenAccept(obstacle -> request.replyTo().tell(new Prepared(obstacle))));
      return Behaviors.same();
    });
  }
}
