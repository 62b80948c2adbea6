package io.flotilla.cluster.host;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.NodeQuestions;
import io.flotilla.cluster.NodeQuestions.Target;
import io.flotilla.cluster.host.Founding.Decision;
import io.flotilla.cluster.host.GroupManager.Command;
import io.flotilla.cluster.host.GroupManager.GetOrigin;
import io.flotilla.cluster.host.GroupManager.Origin;
import io.flotilla.cluster.host.GroupManager.OriginsReceived;
import io.flotilla.cluster.host.GroupManager.Settings;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.codec.Level;
import io.flotilla.persistence.FolderLevel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** Asks the other initial nodes whether a cluster exists, and founds one if {@link Founding} decides so. */
final class Founder {
  private static final Target<GetOrigin, Origin> MANAGER = Target.always(GroupManager.NAME, Duration.ofMillis(500));

  private final ActorContext<Command> context;
  private final Settings settings;
  private final NodeQuestions questions;
  private final FolderLevel folder;
  private final IdentityKeeper identity;
  private final LocalReplicas replicas;
  private Map<String, Origin> lastAnswers = Map.of();

  Founder(ActorContext<Command> context, Settings settings, ClusterDirectory directory, NodeActors actors, FolderLevel folder,
      IdentityKeeper identity, LocalReplicas replicas) {
    this.context = context;
    this.settings = settings;
    this.questions = new NodeQuestions(context.getSystem(), settings.self(), directory, actors, folder::level);
    this.folder = folder;
    this.identity = identity;
    this.replicas = replicas;
  }

  /** Whether the node's database is empty, and the node may found a cluster. */
  boolean isNeeded() {
    NodeRecord record = identity.record();
    return record.founders().isEmpty() && record.replicas().isEmpty() && !settings.founding().isEmpty();
  }

  void askOrigins() {
    List<String> others = initialNodes().stream().filter(node -> !node.equals(settings.self().id())).toList();
    context.pipeToSelf(Asks.gatherById(others, node -> questions.ask(node, MANAGER, GetOrigin::new)), (answers, _) -> {
      Map<String, Origin> origins = new TreeMap<>();
      answers.forEach((node, answer) -> answer.ifAnswered().ifPresent(origin -> origins.put(node, origin)));
      return new OriginsReceived(origins);
    });
  }

  /** Returns whether the node knows its cluster now. If not, it must ask again. */
  boolean onOriginsReceived(Map<String, Origin> answers) {
    return switch (Founding.decide(settings.self().id(), identity.record().folderId(), initialNodes(), answers, lastAnswers)) {
      case Decision.Found(var founders) -> {
        found(founders);
        yield true;
      }
      case Decision.Exists(var founders) -> {
        replicas.clearFailure(Registry.META);
        identity.remember(identity.record().foundedBy(founders, Set.of()));
        yield true;
      }
      case Decision.AskAgain(var withoutAnswer) -> {
        lastAnswers = answers;
        reportWaiting(withoutAnswer);
        yield false;
      }
    };
  }

  private void found(SortedMap<String, String> founders) {
    if (settings.foundsWithWitness()) {
      folder.raiseTo(Level.HIGHEST); // The upgrader does not know the founders that have not registered yet.
    }
    replicas.clearFailure(Registry.META);
    identity.remember(identity.record().foundedBy(founders, Reconciliation.founding(settings.self().id(), settings.founding())));
    replicas.startRecorded();
    identity.publishRemembered();
  }

  private void reportWaiting(SortedSet<String> withoutAnswer) {
    if (withoutAnswer.isEmpty()) {
      return;
    }
    String reason = "this node is new; it waits for %s to reply whether a cluster already exists".formatted(String.join(", ", withoutAnswer));
    if (replicas.noteFailure(Registry.META, reason)) {
      context.getLog().info("{}/{}: {}", settings.self().id(), Registry.META, reason);
    }
  }

  private SortedSet<String> initialNodes() {
    return settings.founding().get(Registry.META);
  }
}
