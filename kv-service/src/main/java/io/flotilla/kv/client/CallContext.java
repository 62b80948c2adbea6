package io.flotilla.kv.client;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.DelayingClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.transaction.Coordinator;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** What the calls of one client have in common. Thread-safe. */
record CallContext(DelayingClient groups, ClusterDirectory directory, Duration limit, boolean waitsForRoom,
    ClientTime time, Supplier<UUID> ids, Coordinator coordinator, LocalQueue queue, Semaphore claimedReads,
    Set<CompletableFuture<? super KvReply>> withSeveralSteps) {
  /** The router limits the memory for the answers to queries, but not for reads that go through the log. */
  private static final int MAX_CLAIMED_READS = 32;

  CallContext(DelayingClient groups, ClusterDirectory directory, Duration limit, boolean waitsForRoom, ClientTime time,
      Supplier<UUID> ids) {
    this(groups, directory, limit, waitsForRoom, time, ids, new Coordinator(groups, directory, time, limit),
        new LocalQueue(time, limit), new Semaphore(MAX_CLAIMED_READS), ConcurrentHashMap.newKeySet());
  }

  /** The router does not know a call that is between two requests. After {@link #close}, it would wait forever. */
  @SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
  void endAtClose(CompletableFuture<? super KvReply> call) {
    if (withSeveralSteps.add(call)) {
      var _ = call.whenComplete((_, _) -> withSeveralSteps.remove(call));
    }
  }

  void close() {
    queue.dropWaiters(); // Otherwise the end of one call would start the next.
    withSeveralSteps.forEach(call -> call.complete(new KvReply.OutcomeUnknown()));
    groups.flush();
  }
}
