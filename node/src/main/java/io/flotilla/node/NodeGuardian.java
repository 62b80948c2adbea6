package io.flotilla.node;

import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.host.GroupManager;
import io.flotilla.cluster.host.HostCommand;
import io.flotilla.cluster.host.ReplicaFailure;
import io.flotilla.http.Route;
import io.flotilla.http.server.HttpServer;
import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.FolderLevel;
import io.flotilla.persistence.rocksdb.RocksPersistence;
import io.flotilla.port.loop.EventLoops;
import io.flotilla.raft.actor.RaftGroupSettings;
import io.flotilla.raft.actor.RaftPaths;
import io.flotilla.raft.actor.ReplicaSpec;
import io.flotilla.raft.actor.ReplicaSupervisor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The root actor of one node. It starts all parts of the node. This node's replicas are its children, because their actor paths are fixed. If the
 * node cannot work at all, it stops and reports the reason. If a single replica fails permanently, the node continues with its other
 * replicas, and {@code /readyz} reports the reason.
 */
public final class NodeGuardian extends AbstractMatchingBehavior<NodeGuardian.Command> {
  public sealed interface Command {}

  /** Asks for all routes of the REST API, so that the manual can be compared with them. */
  record GetRoutes(ActorRef<List<Route>> replyTo) implements Command {}

  /** Completes the promise once all parts run and all ports are open. */
  record WhenStarted(CompletableFuture<NodeWiring> promise) implements Command {}

  private record Host(HostCommand command) implements Command {}

  private record ReplicaStopped(String groupId) implements Command {}

  private record ReplicaFailed(String groupId, Throwable cause) implements Command {}

  private record HttpBound(HttpServer.Binding binding) implements Command {}

  private record HttpNotBound(Throwable cause) implements Command {}

  private record DiskFailed(Throwable cause) implements Command {}

  private enum LookWhetherReady implements Command { INSTANCE }

  private record Looked(Optional<ClusterAdmin.Readiness> readiness) implements Command {}

  private static final Duration LOOK_AGAIN = Duration.ofMillis(200);

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final NodeSettings settings;
  private final CompletableFuture<NodeRun.Failure> end;
  private final NodeWiring wiring;
  private final CompletableFuture<NodeWiring> started = new CompletableFuture<>();
  private final ActorRef<ReplicaSupervisor.Stopped> replicaStopped;
  private final ActorRef<ReplicaSupervisor.Failed> replicaFailed;

  private NodeGuardian(ActorContext<Command> context, TimerScheduler<Command> timers, NodeSettings settings, FolderLevel folder,
      CompletableFuture<NodeRun.Failure> end) {
    super(context);
    this.context = context;
    this.timers = timers;
    this.settings = settings;
    this.end = end;
    this.replicaStopped =
        context.messageAdapter(ReplicaSupervisor.Stopped.class, stopped -> new ReplicaStopped(stopped.groupId()));
    this.replicaFailed =
        context.messageAdapter(ReplicaSupervisor.Failed.class, failed -> new ReplicaFailed(failed.groupId(), failed.cause()));
    this.wiring = new NodeWiring(context, settings, folder, context.messageAdapter(HostCommand.class, Host::new));
    context.watch(wiring.manager());
    context.pipeToSelf(RocksPersistence.get(context.getSystem()).failure(), (cause, _) -> new DiskFailed(cause));
    if (settings.servedUrl().isPresent()) {
      context.pipeToSelf(wiring.serveHttp().thenApply(this::published),
          (binding, failure) -> failure == null ? new HttpBound(binding) : new HttpNotBound(failure));
    } else {
      onStarted();
    }
  }

  /** Does not wait for the mailbox, because a command that gets its first response may need the local token next. */
  private HttpServer.Binding published(HttpServer.Binding binding) {
    LocalToken.writeAddress(settings.folder(), binding.address());
    return binding;
  }

  /**
   * Starts the actor system of a node.
   *
   * @param loops the caller closes them after the system has ended
   * @param end completed with the reason when the node stops because it cannot go on
   */
  static ActorSystem<Command> start(NodeSettings settings, FolderLevel folder, EventLoops loops,
      CompletableFuture<NodeRun.Failure> end) {
    ActorSystemSetup setup = ActorSystemSetup.create(BootstrapSetup.create(settings.config()), loops);
    return ActorSystem.create(create(settings, folder, end), NodeSettings.SYSTEM, setup);
  }

  private static Behavior<Command> create(NodeSettings settings, FolderLevel folder, CompletableFuture<NodeRun.Failure> end) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
      context.setLoggerName(NodeGuardian.class); // otherwise the library uses one of its own classes, whose log lines are hidden
      try {
        return new NodeGuardian(context, timers, settings, folder, end);
      } catch (RuntimeException cannotStart) { // for example, the database cannot be opened
        end.complete(new NodeRun.Failure(cannotStart, false));
        context.getSystem().terminate(); // Unlike a stop of this actor, this also stops the services that have started.
        return Behaviors.ignore();
      }
    }));
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    return switch (command) {
      case Host(var order) -> onHostCommand(order);
      case ReplicaStopped(var groupId) -> onReplicaStopped(groupId);
      case ReplicaFailed(var groupId, var cause) -> onReplicaFailed(groupId, cause);
      case HttpBound(var binding) -> onHttpBound(binding);
      case HttpNotBound(var cause) -> stop(new IllegalStateException(ListeningPorts.refusal("HTTP", settings.http().host(),
          settings.http().port(), Failures.describe(cause))));
      case DiskFailed(var cause) -> stop(cause);
      case GetRoutes(var replyTo) -> onGetRoutes(replyTo);
      case WhenStarted(var promise) -> {
        var _ = started.thenAccept(promise::complete);
        yield this;
      }
      case LookWhetherReady _ -> lookWhetherReady();
      case Looked(var readiness) -> onLooked(readiness);
    };
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    return switch (signal) {
      case ChildFailed failed -> stop(failed.getCause());
      default -> this;
    };
  }

  private Behavior<Command> onHostCommand(HostCommand order) {
    switch (order) {
      case HostCommand.StartReplica(var replica) -> startReplica(replica);
      case HostCommand.StopReplica(var groupId) -> group(groupId).ifPresentOrElse(
          group -> group.tell(new ReplicaSupervisor.Stop(replicaStopped)),
          () -> wiring.manager().tell(new GroupManager.ReplicaStopped(groupId)));
    }
    return this;
  }

  private void startReplica(ReplicaSpec replica) {
    group(replica.groupId()).ifPresentOrElse(group -> group.tell(new ReplicaSupervisor.Start(replica)), () ->
        context.watch(context.spawn(ReplicaSupervisor.create(replica, replicaFailed), RaftPaths.groupName(replica.groupId()),
            DispatcherSelector.fromConfig(RaftGroupSettings.DISPATCHER))));
  }

  /** The group's actor. It may no longer run a replica. */
  private Optional<ActorRef<ReplicaSupervisor.Command>> group(String groupId) {
    return context.getChild(RaftPaths.groupName(groupId)).map(ActorRef::unsafeUpcast);
  }

  private Behavior<Command> onReplicaStopped(String groupId) {
    wiring.manager().tell(new GroupManager.ReplicaStopped(groupId));
    return this;
  }

  private Behavior<Command> onReplicaFailed(String groupId, Throwable cause) {
    boolean isDamaged = cause instanceof CorruptedDataException;
    String reason = Failures.describe(cause) + (isDamaged ? howToRepair() : "");
    wiring.manager().tell(new GroupManager.ReplicaFailed(groupId, new ReplicaFailure(reason, isDamaged)));
    return this;
  }

  private String howToRepair() {
    return ". If the other nodes have a majority of each group, stop this node, move its data folder away, start it, "
        + "and run: flotilla nodes repair " + settings.core().self().id();
  }

  private Behavior<Command> onHttpBound(HttpServer.Binding binding) {
    wiring.stopWithSystem(binding);
    onStarted();
    return this;
  }

  private void onStarted() {
    started.complete(wiring);
    context.getSelf().tell(LookWhetherReady.INSTANCE);
  }

  private Behavior<Command> onGetRoutes(ActorRef<List<Route>> replyTo) {
    replyTo.tell(wiring.routes());
    return this;
  }

  private Behavior<Command> lookWhetherReady() {
    context.pipeToSelf(wiring.readiness(), (readiness, _) -> new Looked(Optional.ofNullable(readiness)));
    return this;
  }

  private Behavior<Command> onLooked(Optional<ClusterAdmin.Readiness> readiness) {
    if (readiness.map(ClusterAdmin.Readiness::ready).orElse(false)) {
      context.getLog().info("{} is ready: {}, remoting at {}, data in {}", settings.self().id(),
          settings.servedUrl().orElse("no HTTP"), settings.self().address(), settings.folder());
    } else {
      timers.startSingleTimer(LookWhetherReady.INSTANCE, LOOK_AGAIN);
    }
    return this;
  }

  /** Stops the node in an orderly way, so that processes outside the actor system, such as tasks of jobs, stop too. */
  private Behavior<Command> stop(Throwable reason) {
    if (end.complete(new NodeRun.Failure(reason, true))) {
      context.getLog().error("{} stops: {}", settings.self().id(), Failures.describe(reason));
      context.getSystem().terminate();
    }
    return this;
  }
}
