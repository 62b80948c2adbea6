package io.flotilla.simulation.scenario.etcd;

import static io.flotilla.simulation.law.LawBroken.require;

import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.etcd.gateway.Metadata;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.LockMessages.LeaderResponse;
import io.flotilla.etcd.wire.LockMessages.LockResponse;
import io.flotilla.etcd.wire.LockMessages.ObserveRequest;
import io.flotilla.etcd.wire.Method;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Leases and locks. */
final class LeaseScenarios {
  private static final long TTL_SECONDS = 6;
  private static final int ELECTIONS = 3;

  private LeaseScenarios() {}

  /**
   * Leaders stall, one after another. A lease that is renewed survives, and no election gives a silent one its whole
   * time again.
   */
  static void throughElections(World world) {
    EtcdStory story = new EtcdStory(world);
    LeaseClient leases = new LeaseClient(story);
    story.expectSuccess(leases.grant(story.leader(), 1, TTL_SECONDS));
    story.expectSuccess(leases.grant(story.leader(), 2, TTL_SECONDS));
    story.expectSuccess(story.kv.put(story.leader(), "a", 2, 0));
    story.expectSuccess(story.kv.put(story.leader(), "b", 2, 0));
    for (int election = 0; election < ELECTIONS; election++) {
      story.advance(2_500);
      require(story.await(leases.renew(story.leader(), 1)).equals(Optional.of(TTL_SECONDS)), ModelStore.NO_EARLY_EXPIRY,
          "the lease is gone");
      Node stalled = story.leader();
      stalled.pause();
      story.expect(() -> story.cluster.leader(EtcdGroup.ID).filter(id -> !id.equals(stalled.id())).isPresent(),
          "no other node leads");
      stalled.resume();
    }
    require(story.model.leases().equals(Set.of(1L)), LeaseClient.SILENT_ONES_END, "the leases are %s",
        story.model.leases());
    leases.expectAllToEnd(Duration.ofSeconds(TTL_SECONDS + 1));
  }

  /**
   * Of those who wait for a lock, one gives up and one loses its lease. The last one gets it, after the holder and not
   * before.
   */
  static void queueOfALock(World world) {
    EtcdStory story = new EtcdStory(world);
    LeaseClient leases = new LeaseClient(story);
    List<SimulatedCall<LockResponse>> queue = new ArrayList<>();
    for (int lease = 1; lease <= 4; lease++) {
      Node node = story.nodes().get(lease % story.nodes().size());
      story.expectSuccess(leases.grant(node, lease, 60));
      queue.add(leases.lock(node, lease));
      story.expect(() -> story.model.now().size() == queue.size(), "a client does not join the queue");
    }
    queue.get(1).cancel();
    story.expect(() -> story.model.now().size() == 3, "a client that has given up stays in the queue");
    story.advance(200);
    story.expectSuccess(leases.revoke(story.leader(), 3));
    story.expectSuccess(leases.revoke(story.leader(), 1));
    require(story.await(queue.get(2).ended()).equals(Optional.of(EtcdError.SESSION_EXPIRED)), LeaseClient.ONE_HOLDER,
        "an ended lease waits on");
    require(story.await(queue.get(3).ended()).isEmpty(), EtcdStory.PROGRESS, "the last client does not get the lock");

    story.expectSuccess(leases.grant(story.leader(), 5, 60));
    SimulatedCall<LockResponse> interrupted = leases.lock(story.nodes().getFirst(), 5);
    story.expect(() -> story.model.now().size() == 2, "a client does not join the queue");
    story.await(story.gateway(story.nodes().getFirst()).stop());
    story.await(interrupted.ended());
    SimulatedCall<LockResponse> again = leases.lock(story.nodes().getLast(), 5);
    story.advance(2_000);
    require(story.model.now().size() == 2, EtcdStory.PROGRESS, "a node that stops takes the place of its client");
    again.cancel();
    story.expect(() -> story.model.now().size() == 1, "a client that has given up at its second node stays in the queue");
  }

  /** An election stays the same while other keys change and are compacted. Its observer still gets each later leader. */
  static void observerOfAQuietElection(World world) {
    EtcdStory story = new EtcdStory(world);
    Node node = story.follower();
    story.put(node, "vote/1", "vote/2", "vote/3");
    List<String> leaders = new ArrayList<>();
    story.open(node, Method.OBSERVE, Metadata.NONE, LeaderResponse.class,
        response -> leaders.add(Kv.text(response.kv().orElseThrow().key())))
        .send(new ObserveRequest(Kv.bytes("vote")));
    for (String leader : List.of("vote/1", "vote/2")) {
      story.expect(() -> leaders.contains(leader), "the observer does not get " + leader);
      story.put(node, "a", "b", "a");
      story.compactAll();
      story.expectSuccess(story.kv.delete(node, KeySpan.only(Kv.bytes(leader))));
    }
    story.expect(() -> leaders.equals(List.of("vote/1", "vote/2", "vote/3")), "the observer does not get each leader once");
  }
}
