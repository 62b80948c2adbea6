package io.flotilla.simulation.scenario.etcd;

import io.flotilla.cluster.access.AccessList;
import io.flotilla.cluster.access.AccessMode;
import io.flotilla.cluster.access.Permissions;
import io.flotilla.etcd.gateway.Access;
import io.flotilla.etcd.gateway.Metadata;
import io.flotilla.etcd.wire.Done;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.KvMessages.PutRequest;
import io.flotilla.etcd.wire.KvMessages.RequestOp;
import io.flotilla.etcd.wire.KvMessages.TxnRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseGrantRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseRevokeRequest;
import io.flotilla.etcd.wire.LockMessages.CampaignRequest;
import io.flotilla.etcd.wire.LockMessages.LeaderKey;
import io.flotilla.etcd.wire.LockMessages.LockRequest;
import io.flotilla.etcd.wire.LockMessages.ProclaimRequest;
import io.flotilla.etcd.wire.Method;
import io.flotilla.etcd.wire.Request;
import io.flotilla.simulation.scenario.etcd.EtcdStory.Answer;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Two users, each with its own prefix, race for one lease. The loser then tries each other call that attaches a key. */
final class ForeignLeaseScenario {
  private static final long LEASE = 1;
  private static final int UNTIL_GROUP_IS_RAISED_MILLIS = 5_000;

  private final EtcdStory story;

  ForeignLeaseScenario(World world) {
    AccessList users = AccessList.EMPTY.withName("a", writing("a/")).withName("b", writing("b/"));
    story = new EtcdStory(world, SimulatedAccess.of(AccessMode.CONTROLLED, users));
  }

  private static Permissions writing(String prefix) {
    return new Permissions(List.of(), List.of(Access.SCHEME + prefix), false, false, false);
  }

  void play() {
    story.advance(UNTIL_GROUP_IS_RAISED_MILLIS);
    story.expectSuccess(call("a", Method.LEASE_GRANT, new LeaseGrantRequest(60, LEASE)));
    var ofA = call("a", Method.PUT, putOf("a/first"));
    var ofB = call("b", Method.PUT, putOf("b/first"));
    boolean hasAWon = story.await(ofA).error().isEmpty();
    story.expectError(hasAWon ? ofB : ofA, EtcdError.PERMISSION_DENIED);
    expectNoWayToAttach(hasAWon ? "b" : "a");

    String winner = hasAWon ? "a" : "b";
    story.expectSuccess(call(winner, Method.PUT, putOf(winner + "/second")));
    story.expectSuccess(call(winner, Method.LOCK, new LockRequest(Kv.bytes(winner + "/lock"), LEASE)));
    story.expectSuccess(call(winner, Method.LEASE_REVOKE, new LeaseRevokeRequest(LEASE)));
    story.expect(() -> story.model.now().isEmpty(), "keys outlive their lease");
  }

  private void expectNoWayToAttach(String user) {
    byte[] name = Kv.bytes(user + "/name");
    TxnRequest inElse = new TxnRequest(List.of(), List.of(), List.of(RequestOp.of(putOf(user + "/nested"))));
    expectDenied(user, Method.TXN, new TxnRequest(List.of(), List.of(RequestOp.of(inElse)), List.of()));
    expectDenied(user, Method.LOCK, new LockRequest(name, LEASE));
    expectDenied(user, Method.CAMPAIGN, new CampaignRequest(name, LEASE, name));
    expectDenied(user, Method.PROCLAIM, new ProclaimRequest(Optional.of(new LeaderKey(name, name, 0, LEASE)), name));
  }

  private void expectDenied(String user, Method method, Request request) {
    story.expectError(call(user, method, request), EtcdError.PERMISSION_DENIED);
  }

  private static PutRequest putOf(String key) {
    return new PutRequest(Kv.bytes(key), Kv.bytes(key), LEASE, false, false, false);
  }

  private CompletableFuture<Answer<Done>> call(String user, Method method, Request request) {
    Node node = story.nodes().get(story.world.random().nextInt(story.nodes().size()));
    Metadata metadata = new Metadata("", Optional.empty(), Optional.of(user), false, Optional.empty());
    return story.call(node, method, metadata, request, Done.class);
  }
}
