package io.flotilla.cluster.register;

import io.flotilla.cluster.Background;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** While this node leads {@code meta}, it tries a {@link Sweep} after each change of the registry, and every few seconds. */
final class Sweeper extends AbstractMatchingBehavior<Sweeper.Command> {
  sealed interface Command {}

  @FunctionalInterface
  interface Sweeps {
    Sweep create(Consumer<RegisterEpoch> onStuck);
  }

  private enum Look implements Command { INSTANCE }

  private record MetaStatus(ReplicaStatus status) implements Command {}

  private record Stuck(RegisterEpoch epoch) implements Command {}

  private record Ended(Optional<RegisterEpoch> swept, long viewVersion) implements Command {}

  private static final Duration INTERVAL = Duration.ofSeconds(2);
  /** A sweep also gets stuck while the nodes start or stop, so only this many in a row get a warning. */
  private static final int STUCK_SWEEPS_BEFORE_WARNING = 5;

  private final NodeContext node;
  private final Sweeps sweeps;
  private final RegisterEvents events;
  private final ActorRef<ReplicaStatus> statuses;
  private boolean isBusy;
  private int stuckSweeps;
  private long warnedEpoch;

  private Sweeper(ActorContext<Command> context, NodeContext node, Sweeps sweeps, RegisterEvents events) {
    super(context);
    context.setLoggerName(Sweeper.class);
    this.node = node;
    this.sweeps = sweeps;
    this.events = events;
    this.statuses = context.messageAdapter(ReplicaStatus.class, MetaStatus::new);
  }

  static Behavior<Command> create(NodeContext node, Sweeps sweeps, RegisterEvents events) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
      ActorRef<Command> self = context.getSelf();
      node.directory().follow(_ -> self.tell(Look.INSTANCE));
      timers.startTimerWithFixedDelay(Look.INSTANCE, INTERVAL);
      return new Sweeper(context, node, sweeps, events);
    }));
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Look _ -> look();
      case MetaStatus(var status) -> maybeSweep(status);
      case Stuck(var epoch) -> onStuck(epoch);
      case Ended ended -> onEnded(ended);
    }
    return this;
  }

  private void look() {
    if (node.folderLevel() >= EpochMachine.LEVEL) {
      node.localReplica(Registry.META).tell(new RaftPeer.GetStatus(statuses));
    }
  }

  private void maybeSweep(ReplicaStatus meta) {
    if (meta.isLeader() && !isBusy) {
      isBusy = true;
      long viewVersion = node.directory().latest().version();
      ActorRef<Command> self = getContext().getSelf();
      CompletionStage<Optional<RegisterEpoch>> sweep = sweeps.create(epoch -> self.tell(new Stuck(epoch))).maybeRun();
      Background.watch("The sweep of the registers", sweep);
      getContext().pipeToSelf(sweep, (swept, failure) -> new Ended(failure == null ? swept : Optional.empty(), viewVersion));
    }
  }

  private void onStuck(RegisterEpoch epoch) {
    stuckSweeps++;
    if (stuckSweeps >= STUCK_SWEEPS_BEFORE_WARNING && epoch.number() > warnedEpoch) {
      warnedEpoch = epoch.number();
      getContext().getLog().warn("{} cannot sweep the registers until more of {} respond, with the data folders that they had",
          node.self().id(), epoch.nodes());
    }
  }

  private void onEnded(Ended ended) {
    isBusy = false;
    ended.swept().ifPresent(epoch -> {
      stuckSweeps = 0;
      events.swept();
      getContext().getLog().info("{} has swept the registers: epoch {} on {}", node.self().id(), epoch.number(), epoch.nodes());
    });
    if (node.directory().latest().version() > ended.viewVersion()) {
      look();
    }
  }
}
