package io.flotilla.raft.actor;

import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.raft.machine.UnknownEntryException;
import java.io.IOError;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Runs one replica of one group: a {@link RaftPeer}, whose children are the log and the state machine. So the three start and stop together.
 * Spawn this actor under the user guardian, with the name from {@link RaftPaths#groupName}.
 *
 * <p>This actor is the replica's address, so it keeps running when the replica stops, fails or restarts. Remoting caches the reference to an
 * actor even after that actor has stopped. A new actor at the same path would receive nothing from other nodes.
 *
 * <p>If the replica breaks an invariant, or one of its actors fails, it restarts from its disk after a pause. The pause doubles each time. All
 * its promises are on disk, so a restart is as safe as a crash. After a failed write to the database, the
 * whole node restarts instead (decision 0005). After {@code flotilla.raft.max-restarts} successive restarts the replica stays
 * stopped, and this actor sends {@link Failed} to its creator.
 */
public final class ReplicaSupervisor {
  /** Commands for the replica are forwarded to its running {@link RaftPeer}. While none is running, this actor refuses them. */
  public sealed interface Command permits RaftPeer.Command, Start, Stop, Restart {}

  /** Starts a replica again after {@link Stop}. */
  public record Start(ReplicaSpec replica) implements Command {}

  /** Stops the replica. This actor keeps running, because it is the group's address on this node. */
  public record Stop(ActorRef<Stopped> replyTo) implements Command {}

  /** The replica and its children have stopped. */
  public record Stopped(String groupId) {}

  /** The replica has failed too often, at an entry that it cannot know, or at a damaged file. It stays stopped until {@link Start}. */
  public record Failed(String groupId, Throwable cause) {}

  private enum Restart implements Command { INSTANCE }

  private static final int STABLE_AFTER_BACKOFFS = 10;

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final ReplicaSpec replica;
  private final ActorRef<Failed> failures;

  private ReplicaSupervisor(ActorContext<Command> context, TimerScheduler<Command> timers, ReplicaSpec replica, ActorRef<Failed> failures) {
    this.context = context;
    this.timers = timers;
    this.replica = replica;
    this.failures = failures;
  }

  /**
   * Runs a replica.
   *
   * @param failures receives a message when the replica stays stopped after a failure
   */
  public static Behavior<Command> create(ReplicaSpec replica, ActorRef<Failed> failures) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
      context.spawn(bulk(context.getSelf()), RaftPaths.bulkName(), dispatcher());
      return new ReplicaSupervisor(context, timers, replica, failures).start(0);
    }));
  }

  /** Receives the messages of the large-message lane. */
  private static Behavior<RaftPeer.Command> bulk(ActorRef<Command> group) {
    return Behaviors.receiveMessage(command -> {
      group.tell(command);
      return Behaviors.same();
    });
  }

  private Behavior<Command> start(int restarts) {
    if (replica.quarantine().holds(replica.groupId(), replica.self())) {
      return stopped(); // Its refusals send clients to another replica at once.
    }
    ActorRef<RaftPeer.Command> peer = context.spawn(RaftPeer.create(replica), RaftPaths.peerName(), dispatcher());
    context.watch(peer);
    return running(peer, restarts, replica.clock().nanos());
  }

  private Behavior<Command> running(ActorRef<RaftPeer.Command> peer, int restarts, long startedNanos) {
    return Behaviors.receive((_, command) -> switch (command) {
      case RaftPeer.Command forReplica -> {
        peer.tell(forReplica);
        yield Behaviors.same();
      }
      case Stop(var replyTo) -> {
        context.stop(peer);
        yield stopping(replyTo);
      }
      case Start _, Restart _ -> Behaviors.unhandled();
    }, (_, signal) -> onSignal(signal, restarts, startedNanos));
  }

  /** Waits until the peer has stopped, which stops its log and its state machine first. */
  private Behavior<Command> stopping(ActorRef<Stopped> replyTo) {
    return Behaviors.receive((_, command) -> switch (command) {
      case RaftPeer.Command forReplica -> refuse(forReplica);
      case Start _, Stop _, Restart _ -> Behaviors.unhandled();
    }, (_, signal) -> signal instanceof Terminated ? onStopped(replyTo) : Behaviors.same());
  }

  private Behavior<Command> onStopped(ActorRef<Stopped> replyTo) {
    replyTo.tell(new Stopped(replica.groupId()));
    return stopped();
  }

  private Behavior<Command> stopped() {
    return Behaviors.receiveMessage(command -> switch (command) {
      case RaftPeer.Command forReplica -> refuse(forReplica);
      case Start(var again) -> new ReplicaSupervisor(context, timers, again, failures).start(0);
      case Stop(var another) -> onStopped(another);
      case Restart _ -> Behaviors.unhandled();
    });
  }

  private Behavior<Command> waiting(int restarts) {
    return Behaviors.receiveMessage(command -> switch (command) {
      case RaftPeer.Command forReplica -> refuse(forReplica);
      case Stop(var replyTo) -> {
        timers.cancelAll();
        yield onStopped(replyTo);
      }
      case Start _ -> Behaviors.unhandled();
      case Restart _ -> start(restarts);
    });
  }

  private Behavior<Command> onSignal(Signal signal, int restarts, long startedNanos) {
    return switch (signal) {
      case ChildFailed failed -> onReplicaFailed(failed.getCause(), restarts, startedNanos);
      case Terminated _ -> onReplicaFailed(new IllegalStateException("its peer stopped"), restarts, startedNanos);
      default -> Behaviors.same();
    };
  }

  private Behavior<Command> onReplicaFailed(Throwable cause, int restarts, long startedNanos) {
    RaftGroupSettings settings = replica.settings();
    Duration ran = Duration.ofNanos(replica.clock().nanos() - startedNanos);
    int inARow = ran.compareTo(settings.restartBackoffMax().multipliedBy(STABLE_AFTER_BACKOFFS)) > 0 ? 0 : restarts;
    Optional<Throwable> lasting = causesOf(cause).filter(UnknownEntryException.class::isInstance).findFirst().or(() -> damageIn(cause));
    if (lasting.isPresent()) { // A restart would find the same entry, or the same file.
      context.getLog().error("{} stays stopped: {}", replica, lasting.get().getMessage());
      failures.tell(new Failed(replica.groupId(), lasting.get()));
      return stopped();
    }
    if (inARow >= settings.maxRestarts()) {
      context.getLog().error("{} failed after {} restarts and stays stopped", replica, inARow, cause);
      failures.tell(new Failed(replica.groupId(), cause));
      return stopped();
    }
    Duration pause = backoff(inARow);
    context.getLog().error("{} failed and restarts from its disk in {} ms, restart {} of {}", replica, pause.toMillis(),
        inARow + 1, settings.maxRestarts(), cause);
    timers.startSingleTimer(Restart.INSTANCE, pause);
    return waiting(inARow + 1);
  }

  /** The cause that names a damaged file of the records on disk, if there is one. */
  static Optional<Throwable> damageIn(Throwable failure) {
    return causesOf(failure).filter(IOError.class::isInstance).map(Throwable::getCause)
        .filter(CorruptedDataException.class::isInstance).findFirst();
  }

  private static Stream<Throwable> causesOf(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
  }

  private Duration backoff(int restarts) {
    Duration pause = replica.settings().restartBackoffMin().multipliedBy(1L << Math.min(restarts, 30));
    Duration max = replica.settings().restartBackoffMax();
    return pause.compareTo(max) < 0 ? pause : max;
  }

  private Behavior<Command> refuse(RaftPeer.Command command) {
    RaftPeer.refuse(command, replica, ReplicaStatus.STOPPED, context.getLog());
    return Behaviors.same();
  }

  private static DispatcherSelector dispatcher() {
    return DispatcherSelector.fromConfig(RaftGroupSettings.DISPATCHER);
  }
}
