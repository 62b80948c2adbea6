package io.flotilla.kv.coordination;

import io.flotilla.cluster.client.ClientTime;
import io.flotilla.kv.Change;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.Topic;
import io.flotilla.kv.WatchId;
import io.flotilla.kv.watch.WatchReply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/** Waits for the turn of a lease in a lock's queue. */
final class LockWait {
  private final CoordinationClient client;
  private final ClientTime time;
  private final Key lock;
  private final long deadlineNanos;
  private final BooleanSupplier isWanted;
  private final CompletableFuture<KvReply> result = new CompletableFuture<>();

  LockWait(CoordinationClient client, ClientTime time, Key lock, Duration limit, BooleanSupplier isWanted) {
    this.client = client;
    this.time = time;
    this.lock = lock;
    this.deadlineNanos = time.nanos() + limit.toNanos();
    this.isWanted = isWanted;
  }

  CompletionStage<KvReply> start(KvReply joined) {
    onPlace(joined);
    return result;
  }

  private void onPlace(KvReply reply) {
    if (reply instanceof KvReply.Queued queued && time.until(deadlineNanos).isPositive()) {
      watch(queued);
    } else {
      result.complete(reply);
    }
  }

  private void watch(KvReply.Queued queued) {
    Topic turn = Topic.turn(lock, queued.lease());
    client.watches().next(turn, WatchId.of(turn, queued.revision()), time.until(deadlineNanos), isWanted).thenAccept(reply -> {
      if (reply instanceof WatchReply.Page(var events, _, _) && !events.isEmpty() && events.getLast().changes().getLast() instanceof Change.Acquire got) {
        result.complete(new KvReply.Held(got.lease(), got.token()));
      } else if (isWanted.getAsBoolean()) {
        readPlace(queued);
      } else {
        result.complete(queued);
      }
    });
  }

  /** If the history is lost, the lease may have had its turn unnoticed. If the read fails, the last known place counts. */
  private void readPlace(KvReply.Queued queued) {
    client.execute(new KvRequest.GetPlace(lock, queued.lease())).thenAccept(reply -> onPlace(reply instanceof KvReply.Unavailable ? queued : reply));
  }
}
