package io.flotilla.cluster.upgrade;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.admin.ClusterAdmin.AdminReply;
import io.flotilla.cluster.host.NodeGate;
import io.flotilla.cluster.registry.GroupEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.codec.Level;
import io.flotilla.codec.Since;
import io.flotilla.persistence.FolderLevel;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaStatus;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A node's part in an upgrade. It reports the node's version, and raises its data folder on request. While the node leads
 * {@code meta}, it also takes the steps that need no operator: it finishes a new cluster, and raises each group that is
 * below the level of {@code meta}.
 *
 * <p>It writes to the disk, so it must run on a dispatcher for blocking work.
 *
 * <p>It polls instead of running as a duty, because it also acts on a follower.
 */
public final class Upgrader extends AbstractMatchingBehavior<Upgrader.Command> {
  public sealed interface Command {}

  @Since(2)
  public record GetVersion(ActorRef<NodeVersion> replyTo) implements Command {}

  /** Raises the node's data folder, if its program knows the level. The reply shows the result. */
  @Since(2)
  public record RaiseFolder(int level, ActorRef<NodeVersion> replyTo) implements Command {}

  private enum Tick implements Command { INSTANCE }

  private record MetaStatus(ReplicaStatus status) implements Command {}

  /** The registry whose groups all have this level now. Empty if some do not. */
  private record Raised(Optional<Registry> registry, int level) implements Command {}

  private record RaiseFailed(Throwable cause) implements Command {}

  /**
   * The upgrader's collaborators.
   *
   * @param version the program's version, for operators
   * @param foundsWithWitness whether {@code meta} must be raised before the cluster can be founded
   */
  public record Setup(Contact self, String version, NodeGate gate, ClusterDirectory directory, NodeActors actors, Upgrades upgrades,
      boolean foundsWithWitness) {}

  /** The actor's name under the user guardian. */
  public static final String NAME = "upgrader";

  private static final Duration TICK = Duration.ofMillis(500);

  private final Setup setup;
  private final FolderLevel folder;
  private final ActorRef<ReplicaStatus> statuses;
  /** All groups of this registry have {@link #raisedLevel}. */
  private Registry raised = Registry.EMPTY;
  private int raisedLevel = Level.FIRST;
  private boolean isRaising;

  private Upgrader(ActorContext<Command> context, Setup setup) {
    super(context);
    context.setLoggerName(Upgrader.class);
    this.setup = setup;
    this.folder = setup.gate().folder();
    this.statuses = context.messageAdapter(ReplicaStatus.class, MetaStatus::new);
    ActorRef<Command> self = context.getSelf();
    setup.directory().follow(_ -> self.tell(Tick.INSTANCE));
  }

  public static Behavior<Command> create(Setup setup) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
      timers.startTimerWithFixedDelay(Tick.INSTANCE, TICK);
      return new Upgrader(context, setup);
    }));
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case GetVersion(var replyTo) -> replyTo.tell(version());
      case RaiseFolder(var level, var replyTo) -> onRaiseFolder(level, replyTo);
      case Tick _ -> onTick();
      case MetaStatus(var status) -> onMetaStatus(status);
      case Raised(var registry, var level) -> onRaised(registry, level);
      case RaiseFailed(var cause) -> {
        isRaising = false;
        getContext().getLog().error("{} cannot raise the levels of the groups", setup.self().id(), cause);
      }
    }
    return this;
  }

  private NodeVersion version() {
    boolean hasClusterId = setup.gate().identity().clusterId().isPresent();
    return new NodeVersion(setup.self().id(), setup.version(), Level.HIGHEST, folder.level(), hasClusterId);
  }

  private void onRaiseFolder(int level, ActorRef<NodeVersion> replyTo) {
    if (level > folder.level() && level <= Level.HIGHEST) {
      try {
        folder.raiseTo(level);
        getContext().getLog().info("{} has raised its data folder to level {}", setup.self().id(), level);
      } catch (UncheckedIOException failed) {
        getContext().getLog().error("{}: {}", setup.self().id(), failed.getMessage());
      }
    }
    replyTo.tell(version());
  }

  private void onTick() {
    int level = wantedLevel();
    if (level > Level.FIRST && !isRaising && setup.directory().latest().version() > raisedTo(level).number()) {
      setup.actors().replica(setup.self().address(), Registry.META).tell(new RaftPeer.GetStatus(statuses));
    }
  }

  /** Until the operator finishes an upgrade, the cluster keeps the level of its folders. New groups must get that level too. */
  private int wantedLevel() {
    return isOfNewCluster() ? Level.HIGHEST : folder.level();
  }

  /** The last registry whose groups are all known to have this level. */
  private Registry raisedTo(int level) {
    return level == raisedLevel ? raised : Registry.EMPTY;
  }

  /** A cluster that this version has founded has no older version to go back to. */
  private boolean isOfNewCluster() {
    return setup.gate().identity().isFounder() && folder.creatorLevel() >= Level.HIGHEST;
  }

  private void onMetaStatus(ReplicaStatus status) {
    if (isRaising || !(status.isLeader() || mustFinishForLeader(status))) {
      return;
    }
    isRaising = true;
    int level = wantedLevel();
    getContext().pipeToSelf(raise(raisedTo(level), level, isOfNewCluster()),
        (registry, failure) -> failure == null ? new Raised(registry, level) : new RaiseFailed(failure));
  }

  /** A leader that has joined later does not know that the cluster is new. The founders' replicas have the number 0. */
  private boolean mustFinishForLeader(ReplicaStatus meta) {
    return isOfNewCluster() && raisedLevel < Level.HIGHEST && meta.leaderId().filter(leader -> leader.number() > 0).isPresent();
  }

  private void onRaised(Optional<Registry> registry, int level) {
    isRaising = false;
    if (registry.isPresent()) {
      raised = registry.get();
      raisedLevel = level;
    }
  }

  /** Returns the registry if all of its groups have the level afterwards. Runs on other threads. */
  private CompletionStage<Optional<Registry>> raise(Registry before, int level, boolean isNew) {
    Upgrades upgrades = setup.upgrades();
    return upgrades.readRegistry().thenCompose(read -> {
      if (read.isEmpty() && setup.foundsWithWitness()) {
        return upgrades.raiseBeforeFounding().thenApply(_ -> read);
      }
      List<String> added = read.stream().flatMap(registry -> registry.groups().values().stream())
          .filter(group -> !isIn(before, group)).map(GroupEntry::id).toList();
      CompletionStage<AdminReply> outcome = isNew && added.contains(Registry.META) ? upgrades.finish() : upgrades.catchUp(added, level);
      return outcome.thenApply(reply -> read.filter(_ -> reply instanceof AdminReply.Done));
    });
  }

  private static boolean isIn(Registry registry, GroupEntry group) {
    GroupEntry known = registry.groups().get(group.id());
    return known != null && known.createdNumber() == group.createdNumber();
  }
}
