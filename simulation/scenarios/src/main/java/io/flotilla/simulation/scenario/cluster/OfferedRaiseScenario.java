package io.flotilla.simulation.scenario.cluster;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.kv.store.KvStateMachine;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import io.flotilla.raft.actor.RaftClientProtocol.Request;
import io.flotilla.raft.actor.RaftClientProtocol.Requests;
import io.flotilla.raft.machine.CheckEntry;
import io.flotilla.raft.machine.LevelProtocol;
import io.flotilla.raft.machine.LeveledStateMachine;
import io.flotilla.simulation.Simulation;
import io.flotilla.simulation.world.Delay;
import io.flotilla.simulation.world.LinkConditions;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A follower commits the raise of a level long before its leader, because the links to the leader are slow. */
final class OfferedRaiseScenario {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Delay SLOW = Delay.millis(80, 80);
  private static final int LEVEL_OF_CHECKS = 5;
  private static final byte[] MALFORMED = {1, '?'};

  private final World world;
  private final Simulation group;
  private final PeerId leader;
  private final PeerId follower;
  private long lastRequestId;

  OfferedRaiseScenario(World world) {
    this.world = world;
    group = Simulation.in(world).peers(3)
        .stateMachine(() -> new LeveledStateMachine(new KvStateMachine("g1", 0), LEVEL_OF_CHECKS - 1)).start();
    group.runUntil(Simulation::converged, LIMIT);
    group.advance(Duration.ofSeconds(1));
    leader = group.leader().orElseThrow();
    List<PeerId> followers = group.peers().stream().filter(peer -> !peer.equals(leader)).toList();
    follower = followers.getFirst();
    followers.forEach(peer ->
        world.network().setConditions(group.node(peer), group.node(leader), new LinkConditions(SLOW, SLOW, 0, 0, 0, 0)));
  }

  void play() {
    raiseAtFollower();
    Reply first = group.await(propose(CheckEntry.command()));
    require(first instanceof Reply.NotLeader, "Levels", "a follower has the new level, but its leader replies %s", first);
    Reply second = group.await(propose(CheckEntry.command()));
    require(second instanceof Reply.Applied applied && applied.index() > 0, "Levels", "the retry gets %s", second);

    // Under load, the leader is always behind its latest offer.
    raiseAtFollower();
    CompletableFuture<Reply> refusal = propose(MALFORMED);
    for (int write = 0; write < 30; write++) {
      raiseAtFollower();
      group.advance(Duration.ofMillis(10));
    }
    require(refusal.getNow(null) instanceof Reply.Applied refused && refused.index() == 0, "Progress",
        "a busy leader does not refuse a malformed command: %s", refusal.getNow(null));

    raiseAtFollower();
    world.network().disconnect(group.node(leader));
    var _ = propose(LevelProtocol.raise(LEVEL_OF_CHECKS, Optional.empty()));
    group.advance(Duration.ofMillis(20));
    CompletableFuture<Reply> last = propose(MALFORMED);
    require(group.until(last::isDone, LIMIT), "Progress", "a deposed leader keeps a refusal back");
  }

  private void raiseAtFollower() {
    var _ = propose(LevelProtocol.raise(LEVEL_OF_CHECKS, Optional.empty()));
    require(group.until(() -> commitIndexOf(follower) > commitIndexOf(leader), LIMIT), "Progress", "the follower gets no offer");
  }

  private long commitIndexOf(PeerId peer) {
    return group.state(peer).orElseThrow().commitIndex();
  }

  /** Reaches the leader at once. */
  private CompletableFuture<Reply> propose(byte[] command) {
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    Request request = new Request.ProposeFrom(new Request.Propose(++lastRequestId, command, true), follower.node(), 1);
    group.node(leader).deliver(Simulation.service("g1"),
        new Requests(List.of(request), world.ref("reply", replies -> reply.complete(replies.replies().getFirst()))));
    return reply;
  }
}
