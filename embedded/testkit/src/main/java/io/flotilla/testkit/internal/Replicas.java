package io.flotilla.testkit.internal;

import io.flotilla.persistence.kryo.KryoSerializer;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.actor.Network;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaSpec;
import io.flotilla.raft.actor.ReplicaStatus;
import io.flotilla.raft.actor.ReplicaSupervisor;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The replicas of one group in one actor system, on a network that can be cut. A subclass chooses their storage and
 * their state machine. Each wait ends with an {@link AssertionError} as soon as a replica has failed.
 */
public abstract class Replicas {
  /** Only ends a test that hangs. */
  public static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  /** One start of a replica. */
  private record Run(ActorRef<ReplicaSupervisor.Command> supervisor, Queue<ReplicaSupervisor.Failed> failures) {}

  protected final ActorTestKit testKit;
  /** Random, so that a new group never recovers the journal of an earlier test. */
  protected final String groupId = "g-" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
  private final KryoSerializer kryo;
  private final Map<PeerId, Run> running = new ConcurrentSkipListMap<>();
  private final Set<PeerId> cut = ConcurrentHashMap.newKeySet();
  private final TrueTimeouts timeouts = new TrueTimeouts(peer -> running.containsKey(peer) && !cut.contains(peer));

  protected Replicas(ActorTestKit testKit) {
    this.testKit = testKit;
    this.kryo = KryoSerializer.of(testKit.system());
  }

  /** Connects a replica to its storage and its state machine. */
  protected abstract ReplicaSpec specify(PeerId peer, Membership bootstrap, Network network);

  /** Called on the sender's thread for each message that the network delivers. */
  protected void onDelivery(RaftMessage message) {}

  /** The dependencies of a replica that is about to start. */
  public ReplicaSpec replica(PeerId peer, Membership bootstrap) {
    return timeouts.applyTo(specify(peer, bootstrap, message -> deliver(peer, message)));
  }

  private void deliver(PeerId from, RaftPeer.PeerMessage message) {
    Run receiver = running.get(message.to());
    if (receiver != null && !cut.contains(from) && !cut.contains(message.to())) {
      RaftPeer.PeerMessage copy = (RaftPeer.PeerMessage) kryo.fromBinary(kryo.toBinary(message));
      onDelivery(copy.message());
      receiver.supervisor().tell(copy);
    }
  }

  /** Starts a new replica, or restarts a stopped one from its journal. */
  public void start(PeerId peer, Membership bootstrap) {
    Queue<ReplicaSupervisor.Failed> failures = new ConcurrentLinkedQueue<>();
    ActorRef<ReplicaSupervisor.Failed> listener = testKit.spawn(Behaviors.receiveMessage(failed -> {
      failures.add(failed);
      return Behaviors.same();
    }));
    running.put(peer, new Run(testKit.spawn(ReplicaSupervisor.create(replica(peer, bootstrap), listener)), failures));
  }

  /** Stops a replica. Its journal and its snapshots are kept. */
  public void stop(PeerId peer) {
    testKit.stop(running.remove(peer).supervisor(), PATIENCE);
  }

  /** Isolates a replica: from now on it neither sends nor receives. */
  public void cut(PeerId peer) {
    cut.add(peer);
  }

  public void heal() {
    cut.clear();
  }

  /** From now on, an isolated leader steps down. */
  public void checkQuorum() {
    timeouts.checkQuorum();
  }

  public boolean isRunning(PeerId peer) {
    return running.containsKey(peer);
  }

  /** The replicas that are neither stopped nor isolated. */
  public List<PeerId> reachable() {
    return running.keySet().stream().filter(peer -> !cut.contains(peer)).toList();
  }

  public ActorRef<ReplicaSupervisor.Command> supervisor(PeerId peer) {
    return running.get(peer).supervisor();
  }

  /** Retries if the replica fails and restarts, because then a request may get no reply. */
  public ReplicaStatus status(PeerId peer) {
    return awaitStatus(peer, _ -> true);
  }

  public ReplicaStatus awaitStatus(PeerId peer, Predicate<ReplicaStatus> condition) {
    return await("the status of " + peer, () -> askForStatus(peer).filter(condition));
  }

  private Optional<ReplicaStatus> askForStatus(PeerId peer) {
    CompletionStage<ReplicaStatus> reply =
        AskPattern.ask(supervisor(peer), RaftPeer.GetStatus::new, STATUS_TIMEOUT, testKit.scheduler());
    return reply.handle((status, _) -> Optional.ofNullable(status)).toCompletableFuture().join();
  }

  /** Waits until all reachable replicas follow the same leader, and returns it. */
  public PeerId leader() {
    return await("one leader", () -> {
      List<ReplicaStatus> all = reachable().stream().map(this::status).toList();
      return all.stream().filter(ReplicaStatus::isLeader)
          .filter(leader -> all.stream().allMatch(other -> follows(other, leader)))
          .map(ReplicaStatus::self).findFirst();
    });
  }

  private static boolean follows(ReplicaStatus replica, ReplicaStatus leader) {
    return replica.term() == leader.term() && replica.leaderId().equals(Optional.of(leader.self()));
  }

  /** Waits for a replica that stays stopped after a failure. That failure then ends no other wait. */
  public ReplicaSupervisor.Failed awaitFailure() {
    return poll("a failure", this::takeFailure);
  }

  private Optional<ReplicaSupervisor.Failed> takeFailure() {
    return running.values().stream().map(Run::failures).filter(queue -> !queue.isEmpty()).findFirst().map(Queue::remove);
  }

  /** Repeats the attempt until it has a result. Unlike Pekko's {@code awaitAssert}, it ends at the first exception. */
  public <T> T await(String what, Supplier<Optional<T>> attempt) {
    return poll(what, () -> {
      running.forEach(Replicas::throwIfFailed);
      return attempt.get();
    });
  }

  private static void throwIfFailed(PeerId peer, Run run) {
    ReplicaSupervisor.Failed failed = run.failures().peek();
    if (failed != null) {
      Throwable root = Stream.iterate(failed.cause(), Objects::nonNull, Throwable::getCause).toList().getLast();
      throw new AssertionError("%s has failed: %s".formatted(peer, root), failed.cause());
    }
  }

  private <T> T poll(String what, Supplier<Optional<T>> attempt) {
    long startNanos = System.nanoTime();
    while (System.nanoTime() - startNanos < PATIENCE.toNanos()) {
      if (Thread.currentThread().isInterrupted()) {
        throw new AssertionError("interrupted while waiting for " + what);
      }
      if (testKit.system().whenTerminated().isCompleted()) {
        throw new IllegalStateException("the ActorTestKit has been shut down");
      }
      Optional<T> result = attempt.get();
      if (result.isPresent()) {
        return result.get();
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    List<ReplicaStatus> all = running.keySet().stream().flatMap(peer -> askForStatus(peer).stream()).toList();
    throw new AssertionError("timed out waiting for %s; cut off: %s; replicas: %s".formatted(what, cut, all));
  }
}
