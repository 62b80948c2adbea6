package io.flotilla.simulation;

import io.flotilla.raft.Effect.ChangeOutcome;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftClientProtocol.Replies;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftClientProtocol.Requests;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.raft.actor.ReplicaStatus;
import io.flotilla.simulation.raft.GroupWatch.Accepted;
import io.flotilla.simulation.raft.RecordingMachine;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Sends requests to the replicas of a {@link Simulation}. Some methods send them over the network from a separate node, like a client. Others
 * call the replica directly, whatever the state of the network, like the course's tester.
 */
public final class ReplicaClient {
  /** After this time, an unanswered request is considered lost. */
  static final Duration ANSWER_LIMIT = Duration.ofSeconds(1);

  /** This client never restarts. */
  private static final long RUN_ID = 1;

  private final Simulation group;
  private final World world;
  private final boolean readsTellIndexes;
  private final Node node;
  private final ActorRef<Replies> replyTo;
  private final Map<Long, CompletableFuture<Reply>> waiting = new HashMap<>();
  private final Set<Long> localReads = new HashSet<>();
  private long lastRequestId;
  private long acknowledged;

  /**
   * Adds and starts a node for the client. {@code readsTellIndexes}: the state machines are {@link RecordingMachine}s, so reads return indexes.
   */
  ReplicaClient(Simulation group, boolean readsTellIndexes) {
    this.group = group;
    this.world = group.world();
    this.readsTellIndexes = readsTellIndexes;
    node = world.addNode("client", _ -> { });
    replyTo = world.ref("replies", replies -> replies.replies().forEach(this::onReply));
    node.start();
  }

  // Direct calls

  /**
   * Passes a command to the replica, like the course's Start.
   *
   * @return the command's place in the log, if the replica accepted it as leader. The command may still be lost
   */
  public Optional<Accepted> offer(PeerId peer, byte[] command) {
    if (!group.isUp(peer)) {
      return Optional.empty();
    }
    byte[] own = command.clone();
    CompletableFuture<Optional<Accepted>> accepted = group.watch().offered(own);
    CompletionStage<Reply> reply = submit(peer, own);
    reply.whenComplete((_, _) -> group.watch().withdrawn(own));
    world.after(ANSWER_LIMIT, () -> group.watch().withdrawn(own));
    return group.await(accepted);
  }

  /** Passes a command to the replica. A reply comes unless the node crashes first. */
  public CompletionStage<Reply> submit(PeerId peer, byte[] command) {
    return deliver(peer, proposal(command));
  }

  /** Asks a running replica whether it is the leader. A reply comes unless the node crashes first. */
  public CompletionStage<Reply> askWhetherLeader(PeerId peer) {
    return deliver(peer, new Request.AskWhetherLeader(++lastRequestId));
  }

  /** A linearizable read of the replica's own node, which a follower may serve. A reply comes unless the node is down or crashes. */
  public CompletionStage<Reply> localRead(PeerId peer) {
    localReads.add(++lastRequestId);
    group.watch().onReadAsked(lastRequestId);
    return deliver(peer, new Request.IndexedRead(new Request.Read(lastRequestId, new byte[0]), 0, true));
  }

  private CompletionStage<Reply> deliver(PeerId peer, Request request) {
    CompletionStage<Reply> reply = remember(request);
    group.node(peer).deliver(Simulation.SERVICE, new Requests(List.of(request), replyTo));
    return reply;
  }

  /** The status that a running replica reports. */
  public ReplicaStatus status(PeerId peer) {
    CompletableFuture<ReplicaStatus> status = new CompletableFuture<>();
    group.node(peer).deliver(Simulation.SERVICE, new RaftPeer.GetStatus(world.ref("status", status::complete)));
    return group.await(status);
  }

  // Over the network: the reply may never arrive

  public CompletionStage<Reply> propose(PeerId peer, byte[] command) {
    return ask(peer, proposal(command));
  }

  /** Proposes from the running node of {@code origin}, whose replica may answer too. The first reply counts. */
  public CompletionStage<Reply> proposeFrom(PeerId origin, PeerId peer, byte[] command) {
    CompletionStage<Reply> _ = deliver(origin, new Request.AnswerEarly(++lastRequestId, RUN_ID));
    Request request = new Request.ProposeFrom(proposal(command), origin.node(), RUN_ID);
    ActorRef<Replies> atOrigin = world.ref("origin", replyTo::tell); // The network ties each address to one node.
    world.network().send(group.node(origin), group.node(peer), Simulation.SERVICE, new Requests(List.of(request), atOrigin));
    return remember(request);
  }

  public CompletionStage<Reply> read(PeerId peer) {
    return askToRead(peer, new Request.Read(++lastRequestId, new byte[0]));
  }

  public CompletionStage<Reply> leaseRead(PeerId peer) {
    return askToRead(peer, new Request.Read(++lastRequestId, Request.ReadMode.LEASE, new byte[0], 0));
  }

  public CompletionStage<ChangeOutcome> changeMembership(PeerId at, Collection<PeerId> voters, Collection<PeerId> learners) {
    CompletableFuture<ChangeOutcome> outcome = new CompletableFuture<>();
    send(at, new RaftPeer.ChangeMembership(new TreeSet<>(voters), new TreeSet<>(learners), world.ref("change", outcome::complete)));
    return outcome;
  }

  public CompletionStage<ChangeOutcome> transferLeadership(PeerId at, PeerId target) {
    CompletableFuture<ChangeOutcome> outcome = new CompletableFuture<>();
    send(at, new RaftPeer.TransferLeadership(target, world.ref("transfer", outcome::complete)));
    return outcome;
  }

  private Request.Propose proposal(byte[] command) {
    return new Request.Propose(++lastRequestId, command, false);
  }

  private CompletionStage<Reply> askToRead(PeerId peer, Request request) {
    group.watch().onReadAsked(request.requestId());
    return ask(peer, request);
  }

  private CompletionStage<Reply> ask(PeerId peer, Request request) {
    CompletionStage<Reply> reply = remember(request);
    send(peer, new Requests(List.of(request), replyTo));
    return reply;
  }

  private void send(PeerId peer, RaftPeer.Command message) {
    world.network().send(node, group.node(peer), Simulation.SERVICE, message);
  }

  // Replies

  private CompletionStage<Reply> remember(Request request) {
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    waiting.put(request.requestId(), reply);
    return reply;
  }

  private void onReply(Reply reply) {
    long requestId = Request.AnswerEarly.isEarly(reply) ? Request.AnswerEarly.flip(reply.requestId()) : reply.requestId();
    CompletableFuture<Reply> answer = waiting.remove(requestId);
    if (answer == null) {
      return;   // a second reply
    }
    boolean isLocalRead = localReads.remove(reply.requestId());
    switch (reply) {
      case Reply.Applied _ when !isLocalRead -> acknowledged++;
      case Reply.Applied(long readId, _, byte[] result) when readsTellIndexes ->
          group.watch().onReadAnswered(readId, RecordingMachine.indexIn(result));
      case Reply.Answered(long readId, byte[] result) when readsTellIndexes ->
          group.watch().onReadAnswered(readId, RecordingMachine.indexIn(result));
      default -> { }
    }
    boolean _ = answer.complete(reply);
  }

  /** Number of commands whose reply said that they were applied. */
  public long acknowledged() {
    return acknowledged;
  }
}
