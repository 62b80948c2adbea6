package io.flotilla.simulation.scenario.reads;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftMessage;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.LinkConditions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Support for scenarios of follower reads and commits: a resting group whose nodes are 10 ms apart, and have each written once. */
final class ReadStory {
  static final String LAW = "Local reads";
  static final int ROUND_TRIP_MILLIS = 10;
  /** The shortest one. */
  static final int ELECTION_TIMEOUT_MILLIS = 350;

  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Delay ONE_WAY = Delay.millis(ROUND_TRIP_MILLIS / 2, ROUND_TRIP_MILLIS / 2);
  private static final LinkConditions ZONES = new LinkConditions(ONE_WAY, ONE_WAY, 0, 0, 0, 0);

  final Simulation group;
  final Routers routers;
  final PeerId leader;
  final PeerId follower;
  /** Another follower. */
  final PeerId other;

  private ReadStory(Simulation prepared) {
    group = prepared.pulses().network(ZONES);
    routers = Routers.start(group);
    settle();
    group.peers().forEach(this::write);
    advance(1000);
    leader = group.leader().orElseThrow();
    follower = allExcept(leader).getFirst();
    other = allExcept(leader).getLast();
  }

  static Scenario of(String id, String title, int voters, Consumer<ReadStory> plot) {
    return of(id, title, group -> group.peers(voters), plot);
  }

  /** In the end, the replicas must have answered all requests. */
  static Scenario of(String id, String title, UnaryOperator<Simulation> prepare, Consumer<ReadStory> plot) {
    return new Scenario(id, title, world -> {
      ReadStory story = new ReadStory(prepare.apply(Simulation.in(world)));
      plot.accept(story);
      story.heal();
      story.group.expectService(LIMIT);
    });
  }

  List<PeerId> allExcept(PeerId... some) {
    return group.peers().stream().filter(peer -> !List.of(some).contains(peer)).toList();
  }

  // Time

  void advance(long millis) {
    group.advance(Duration.ofMillis(millis));
  }

  long nowMillis() {
    return Duration.ofNanos(group.world().nowNanos()).toMillis();
  }

  void await(BooleanSupplier condition) {
    group.runUntil(_ -> condition.getAsBoolean(), LIMIT);
  }

  void settle() {
    await(group::converged);
  }

  PeerId awaitSuccessor() {
    await(() -> group.leader().filter(peer -> !peer.equals(leader)).isPresent());
    return group.leader().orElseThrow();
  }

  void awaitFollowing(PeerId peer, PeerId newLeader) {
    await(() -> group.state(peer).flatMap(RaftState::leaderId).equals(Optional.of(newLeader)));
  }

  // Requests

  void write(PeerId peer) {
    expectAnswer(peer, Kind.COMMAND, Routers.LIMIT.toMillis());
  }

  void expectAnswer(PeerId peer, Kind kind, long withinMillis) {
    expectAnswer(routers.send(peer, kind), withinMillis);
  }

  /** Allows one more millisecond, so that an answer may come exactly at the limit. */
  void expectAnswer(CompletableFuture<?> reply, long withinMillis) {
    require(group.until(reply::isDone, Duration.ofMillis(withinMillis + 1)), LAW, "no answer within %d ms%n%s", withinMillis,
        group.describe());
    require(reply.join() instanceof GroupReply.Answered || reply.join() instanceof Reply.Applied, LAW, "the answer is %s", reply.join());
  }

  /** Reads without a router, which would turn to the leader. Returns once the leader's answer could have arrived. */
  CompletableFuture<Reply> beginRead(PeerId peer) {
    CompletableFuture<Reply> reply = group.client().localRead(peer).toCompletableFuture();
    advance(ROUND_TRIP_MILLIS + 1);
    expectWaiting(reply);
    return reply;
  }

  void expectWaiting(CompletableFuture<?> reply) {
    advance(1);
    require(!reply.isDone(), LAW, "a request should still wait, but has got %s", reply.getNow(null));
  }

  // Faults

  /** Keeps these messages from the replica, and collects them in the returned list. */
  List<RaftMessage> withhold(PeerId peer, Predicate<RaftMessage> which) {
    List<RaftMessage> held = new ArrayList<>();
    group.node(peer).screenWith(arrived -> {
      if (arrived instanceof RaftPeer.PeerMessage(_, RaftMessage message, _) && which.test(message)) {
        held.add(message);
        return false;
      }
      return true;
    });
    return held;
  }

  List<RaftMessage> withholdEntries(PeerId peer) {
    return withhold(peer, message -> message instanceof RaftMessage.AppendEntries append && !append.entries().isEmpty());
  }

  /** Delivers these messages, and withholds no later ones. */
  void release(PeerId peer, List<RaftMessage> messages) {
    group.node(peer).screenWith(_ -> true);
    messages.forEach(message -> group.node(peer).deliver(Simulation.service("g1"), new RaftPeer.PeerMessage(peer, message, true)));
  }

  void heal() {
    group.peers().forEach(peer -> release(peer, List.of()));
    group.heal();
    group.network(ZONES);
    settle();
  }
}
