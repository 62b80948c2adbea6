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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A node's part in an upgrade. It reports the node's version, and raises its data folder on request. While the node leads
 * {@code meta}, it also raises each group that is below the level of {@code meta}, as each new group is.
 *
 * <p>It writes to the disk, so it must run on a dispatcher for blocking work.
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

  /** All groups of this registry have the level. */
  private record Raised(Registry registry, int level) implements Command {
    boolean covers(GroupEntry group, int wanted) {
      GroupEntry known = registry.groups().get(group.id());
      return level >= wanted && known != null && known.createdNumber() == group.createdNumber();
    }
  }

  private record RaiseFailed(Throwable cause) implements Command {}

  /**
   * The upgrader's collaborators.
   *
   * @param version the program's version, for operators
   */
  public record Setup(Contact self, String version, NodeGate gate, ClusterDirectory directory, NodeActors actors, Upgrades upgrades) {}

  /** The actor's name under the user guardian. */
  public static final String NAME = "upgrader";

  private static final Duration TICK = Duration.ofMillis(500);

  private final Setup setup;
  private final FolderLevel folder;
  private final ActorRef<ReplicaStatus> statuses;
  private Raised raised = new Raised(Registry.EMPTY, Level.FIRST);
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
      case Raised latest -> {
        isRaising = false;
        raised = latest;
      }
      case RaiseFailed(var cause) -> {
        isRaising = false;
        getContext().getLog().error("{} cannot raise the levels of the groups", setup.self().id(), cause);
      }
    }
    return this;
  }

  private NodeVersion version() {
    boolean hasClusterId = setup.gate().identity().clusterId().isPresent();
    return new NodeVersion(setup.self().id(), setup.version(), setup.upgrades().highestLevel(), folder.level(), hasClusterId);
  }

  private void onRaiseFolder(int level, ActorRef<NodeVersion> replyTo) {
    if (level > folder.level() && level <= setup.upgrades().highestLevel()) {
      try {
        folder.raiseTo(level);
        getContext().getLog().info("{} has raised its data folder to level {}", setup.self().id(), level);
      } catch (UncheckedIOException failed) {
        getContext().getLog().error("{}: {}", setup.self().id(), failed.getMessage());
      }
    }
    replyTo.tell(version());
  }

  /** The folder is raised before {@code meta}, so its level announces a raise. */
  private void onTick() {
    boolean mayHaveWork = raised.level < folder.level() || raised.registry.number() < setup.directory().latest().version();
    if (mayHaveWork && folder.level() > Level.FIRST && !isRaising) {
      setup.actors().replica(setup.self().address(), Registry.META).tell(new RaftPeer.GetStatus(statuses));
    }
  }

  private void onMetaStatus(ReplicaStatus status) {
    if (status.isLeader() && !isRaising) {
      isRaising = true;
      getContext().pipeToSelf(catchUp(raised), (next, failure) -> failure == null ? next : new RaiseFailed(failure));
    }
  }

  /** Returns {@code before} if a group has not answered. Runs on other threads. */
  private CompletionStage<Raised> catchUp(Raised before) {
    Upgrades upgrades = setup.upgrades();
    return upgrades.readLevel().thenCompose(level -> upgrades.readRegistry().thenCompose(registry -> {
      if (level.isEmpty() || registry.isEmpty()) {
        return CompletableFuture.completedFuture(before);
      }
      List<String> behind =
          registry.get().groups().values().stream().filter(group -> !before.covers(group, level.get())).map(GroupEntry::id).toList();
      return upgrades.raiseGroups(behind, level.get())
          .thenApply(reply -> reply instanceof AdminReply.Done ? new Raised(registry.get(), level.get()) : before);
    }));
  }
}
