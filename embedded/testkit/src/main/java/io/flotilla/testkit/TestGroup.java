package io.flotilla.testkit;

import com.typesafe.config.Config;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftClientProtocol.Requests;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.Reclamation;
import io.flotilla.raft.actor.ReplicaStatus;
import io.flotilla.raft.actor.ReplicaSupervisor;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.testkit.internal.Replicas;
import java.nio.file.Path;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A Raft group whose real actors run in a test's {@link ActorTestKit}, until that is shut down. Its nodes are
 * {@code n1}, {@code n2}, and so on. The leader changes only if the test cuts it off or crashes it.
 *
 * <p>A method that waits throws an {@link AssertionError} as soon as a replica has failed, or after a minute. An unknown
 * node is an {@link IllegalArgumentException}. A call that needs a crashed node or a missing majority is an
 * {@link IllegalStateException}. Inject faults from one thread only.
 */
public final class TestGroup {
  private static final int MAX_SIZE = 9;
  /** Each request has its own reply address, so one id serves all. */
  private static final long REQUEST_ID = 0;
  private static final long FAILURE_CHECK_MILLIS = 100;

  private final ActorTestKit testKit;
  private final Membership membership;
  private final Replicas replicas;
  private final Set<StateMachine> adopted = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Outcomes outcomes = new Outcomes();

  private TestGroup(ActorTestKit testKit, int size, Supplier<? extends StateMachine> machines) {
    this.testKit = testKit;
    this.membership = Membership.ofVoters(IntStream.rangeClosed(1, size).mapToObj(n -> PeerId.of("n" + n)).toList());
    this.replicas = new DurableReplicas(testKit, peer -> adopt(peer, machines.get()));
  }

  /** Replicas that shared one instance would apply each command several times, and a crash would lose nothing. */
  private synchronized StateMachine adopt(PeerId peer, StateMachine machine) {
    if (machine == null || !adopted.add(machine)) {
      throw new IllegalArgumentException("the factory must return a new state machine at each call");
    }
    return new ReportingMachine(machine, peer, outcomes);
  }

  /** The configuration for {@code ActorTestKit.create}. The journal and the snapshots go into {@code folder}. */
  public static Config config(Path folder) {
    return DurableReplicas.config(Objects.requireNonNull(folder, "folder"));
  }

  /**
   * Starts a new, empty group. One kit can run several.
   *
   * @param testKit created with {@link #config}
   * @param size the number of nodes, from 1 to 9
   * @param machines must create a new state machine for each start of a replica
   */
  public static TestGroup start(ActorTestKit testKit, int size, Supplier<? extends StateMachine> machines) {
    if (size < 1 || size > MAX_SIZE) {
      throw new IllegalArgumentException("size = %d: must be from 1 to %d".formatted(size, MAX_SIZE));
    }
    TestGroup group = new TestGroup(testKit, size, Objects.requireNonNull(machines, "machines"));
    group.nodes().forEach(group::restart);
    return group;
  }

  /** The ids of all nodes, also of crashed ones. */
  public List<String> nodes() {
    return membership.voters().stream().map(PeerId::node).toList();
  }

  /** Waits until all nodes that are neither crashed nor cut off follow one leader, and returns it. */
  public String leader() {
    List<PeerId> reachable = replicas.reachable();
    if (reachable.size() <= nodes().size() / 2) {
      throw new IllegalStateException("no majority: only %s of %s are reachable; heal or restart the others"
          .formatted(reachable, nodes()));
    }
    return replicas.leader().node();
  }

  /** The node's current term. */
  public long term(String node) {
    return replicas.status(running(node)).term();
  }

  /** The node's actor, until the node crashes. Its messages are internal, and may change in any release. */
  public ActorRef<RaftPeer.Command> replica(String node) {
    return replicas.supervisor(running(node)).narrow();
  }

  // Faults

  /**
   * Drops all messages between this node and the others. The test still reaches the node. A leader keeps its role
   * until {@link #heal}, but commits no new command.
   */
  public void cut(String node) {
    replicas.cut(known(node));
  }

  /** Ends all cuts. */
  public void heal() {
    replicas.heal();
  }

  /** Stops the node's actors, and discards its state machine. Writes that have reached its journal are kept. */
  public void crash(String node) {
    replicas.stop(running(node));
  }

  /** Starts a crashed node with a new state machine, and waits until it has read its snapshot and its journal. */
  public void restart(String node) {
    PeerId peer = known(node);
    if (replicas.isRunning(peer)) {
      throw new IllegalStateException(node + " is running; crash it first");
    }
    replicas.start(peer, membership);
    replicas.awaitStatus(peer, ReplicaStatus::isRunning);
  }

  // Progress

  /** Waits until the node has applied all entries that the leader has now. Fails if its replies differ from another node's. */
  public void awaitCatchUp(String node) {
    PeerId peer = running(node);
    if (!replicas.reachable().contains(peer)) {
      throw new IllegalStateException(node + " is cut off; heal it first");
    }
    long lastIndex = replicas.status(known(leader())).lastIndex();
    replicas.awaitStatus(peer, status -> status.lastApplied() >= lastIndex);
    outcomes.throwIfDiverged();
  }

  /** Lets the node catch up and take a snapshot. Waits until the snapshot is saved. */
  public void snapshot(String node) {
    awaitCatchUp(node);
    PeerId peer = known(node);
    long index = replicas.status(peer).lastApplied();
    outcomes.forgetThrown(peer);
    replicas.await("a snapshot of " + node, () -> {
      requestSnapshot(peer, index);
      return Optional.of(replicas.status(peer)).filter(status -> status.snapshotIndex() >= index);
    });
  }

  private void requestSnapshot(PeerId peer, long index) {
    Reclamation.Status status = awaitReply(peer, AskPattern.<RaftPeer.Command, Reclamation.Status>ask(replica(peer.node()),
        replyTo -> new Reclamation.Reclaim(OptionalLong.of(index), Long.MAX_VALUE, replyTo),
        Replicas.PATIENCE, testKit.scheduler()));
    switch (status) {
      case SNAPSHOTS_OFF -> throw new IllegalStateException("flotilla.raft.snapshot-after-entries = 0: snapshots are off");
      case NO_ROOM -> throw outcomes.failure(peer, "cannot save a snapshot");
      case WORKING, DONE, NEEDS_ENTRY, NOT_RUNNING -> { }
    }
  }

  // Requests

  /**
   * Commits a command through the leader, and returns the state machine's reply.
   *
   * @throws AssertionError the group has refused the command, or the state machine has thrown the error's cause
   */
  public byte[] write(byte[] command) {
    return ask(this::leader, proposal(command));
  }

  /** Returns the leader's linearizable answer. Fails like {@link #write}, and also if the answer is empty. */
  public byte[] read(byte[] query) {
    return ask(this::leader, new Request.Read(REQUEST_ID, query));
  }

  /** The same from this node's own state, which may be stale. See {@link #awaitCatchUp}. */
  public byte[] readAt(String node, byte[] query) {
    return ask(() -> node, new Request.Read(REQUEST_ID, Request.ReadMode.STALE, query, 0));
  }

  /**
   * Sends a command to this node once, without waiting.
   *
   * @return the node's reply, or {@link Reply.OutcomeUnknown} if it crashes first. Times out after a minute
   */
  public CompletableFuture<Reply> proposeAt(String node, byte[] command) {
    return send(running(node), proposal(command)).orTimeout(Replicas.PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  /** The leader's log keeps the array, and the test may reuse its own. */
  private static Request proposal(byte[] command) {
    return new Request.Propose(REQUEST_ID, Objects.requireNonNull(command, "command").clone(), false);
  }

  private byte[] ask(Supplier<String> node, Request request) {
    return replicas.await("an answer", () -> {
      PeerId peer = running(node.get());
      Reply reply = awaitReply(peer, send(peer, request));
      outcomes.throwIfDiverged();
      return switch (reply) {
        case Reply.Applied applied -> Optional.of(applied.result());
        case Reply.Answered answered -> Optional.of(answered.result());
        case Reply.NotLeader _ -> Optional.empty(); // Nothing was executed, so a retry is safe.
        case Reply.Failed _ -> throw outcomes.failure(peer, "got an exception from its state machine");
        case Reply.NotYet _ -> throw new AssertionError(peer + " got Optional.empty() from its state machine");
        case Reply.TooLarge _, Reply.Overloaded _, Reply.DisksFull _, Reply.OutcomeUnknown _, Reply.Leads _ ->
            throw new AssertionError("%s has replied %s".formatted(peer, reply));
      };
    });
  }

  private CompletableFuture<Reply> send(PeerId peer, Request request) {
    ActorRef<ReplicaSupervisor.Command> replica = replicas.supervisor(peer);
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    ActorRef<Replies> client = testKit.spawn(Behaviors.setup(context -> {
      context.watchWith(replica, new Replies(List.of(new Reply.OutcomeUnknown(REQUEST_ID))));
      return Behaviors.receiveMessage(replies -> {
        reply.complete(replies.replies().getFirst());
        return Behaviors.stopped();
      });
    }));
    replica.tell(new Requests(List.of(request), client));
    return reply;
  }

  /** Waits in short steps, because a replica that fails never replies. */
  private <T> T awaitReply(PeerId peer, CompletionStage<T> reply) {
    return replicas.await("a reply of " + peer, () -> reply.toCompletableFuture().thenApply(Optional::of)
        .completeOnTimeout(Optional.empty(), FAILURE_CHECK_MILLIS, TimeUnit.MILLISECONDS).join());
  }

  private PeerId known(String node) {
    if (!nodes().contains(node)) {
      throw new IllegalArgumentException("node %s does not exist; existing nodes: %s".formatted(node, nodes()));
    }
    return PeerId.of(node);
  }

  private PeerId running(String node) {
    PeerId peer = known(node);
    if (!replicas.isRunning(peer)) {
      throw new IllegalStateException(node + " has crashed; restart it first");
    }
    return peer;
  }
}
