package io.flotilla.simulation.scenario.etcd;

import io.flotilla.etcd.gateway.Metadata;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.wire.Done;
import io.flotilla.etcd.wire.LeaseMessages.LeaseGrantRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseKeepAliveRequest;
import io.flotilla.etcd.wire.LeaseMessages.LeaseResponse;
import io.flotilla.etcd.wire.LeaseMessages.LeaseRevokeRequest;
import io.flotilla.etcd.wire.LockMessages.LockRequest;
import io.flotilla.etcd.wire.LockMessages.LockResponse;
import io.flotilla.etcd.wire.Method;
import io.flotilla.simulation.law.LawBroken;
import io.flotilla.simulation.scenario.etcd.EtcdStory.Answer;
import io.flotilla.simulation.world.Node;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Sends the calls of the services Lease and Lock. It tells the model on what a client may rely, and checks each lock. */
record LeaseClient(EtcdStory story) {
  static final long TTL_SECONDS = 2;
  static final String ONE_HOLDER = "One holder";
  static final String SILENT_ONES_END = "Silent leases end";
  static final KeySpan LOCK_KEYS = KeySpan.ofPrefix(Kv.bytes("lock/"));

  CompletableFuture<Answer<LeaseResponse>> grant(Node node, long id, long seconds) {
    long sentNanos = story.world.nowNanos();
    return story.call(node, Method.LEASE_GRANT, new LeaseGrantRequest(seconds, id), LeaseResponse.class)
        .whenComplete((answer, _) ->
            answer.response().ifPresent(granted -> story.model.onPromised(id, sentNanos, granted.ttl())));
  }

  /** The result has the TTL, which is 0 if the lease has ended. It is empty after an error. */
  CompletableFuture<Optional<Long>> renew(Node node, long id) {
    long sentNanos = story.world.nowNanos();
    CompletableFuture<Optional<Long>> ttl = new CompletableFuture<>();
    SimulatedCall<LeaseResponse> call = story.open(node, Method.LEASE_KEEP_ALIVE, Metadata.NONE, LeaseResponse.class, renewed -> {
      story.model.onPromised(id, sentNanos, renewed.ttl());
      ttl.complete(Optional.of(renewed.ttl()));
    });
    call.send(new LeaseKeepAliveRequest(id));
    var _ = call.ended().thenRun(() -> ttl.complete(Optional.empty()));
    return ttl.whenComplete((_, _) -> call.cancel());
  }

  CompletableFuture<Answer<Done>> revoke(Node node, long id) {
    return story.call(node, Method.LEASE_REVOKE, new LeaseRevokeRequest(id), Done.class);
  }

  SimulatedCall<LockResponse> lock(Node node, long lease) {
    SimulatedCall<LockResponse> call = story.open(node, Method.LOCK, Metadata.NONE, LockResponse.class, response -> {
      List<Kv> queue = story.model.at(KvClient.revisionOf(response.header()), LOCK_KEYS);
      Optional<String> first = queue.stream().min(Comparator.comparingLong(Kv::createRevision)).map(Kv::key);
      story.world.check(first.equals(Optional.of(Kv.text(response.key()))), ONE_HOLDER, "%s gets the lock in %s",
          Kv.text(response.key()), queue);
    });
    call.send(new LockRequest(Kv.bytes("lock"), lease));
    return call;
  }

  /** The group must have a leader during this time. */
  void expectAllToEnd(Duration within) {
    boolean haveEnded = story.world.kernel().until(() -> story.model.leases().isEmpty(), within);
    LawBroken.require(haveEnded, SILENT_ONES_END, "%s are still alive", story.model.leases());
  }
}
