package io.flotilla.etcd.gateway;

import io.flotilla.etcd.gateway.GatewayMessage.FlushWrites;
import io.flotilla.etcd.store.Bounds;
import io.flotilla.etcd.store.EtcdCommand;
import io.flotilla.etcd.store.EtcdReply.Outcomes;
import io.flotilla.etcd.store.Outcome;
import io.flotilla.etcd.store.Write;
import io.flotilla.etcd.wire.EtcdError;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Sends waiting writes together, each at most once. A lane is a session of the group with one batch in progress. The
 * router repeats that batch through an election, and the session recognises the copies.
 */
final class WriteLanes {
  private static final int LANES = 4;
  private static final int MAX_BATCH_WRITES = 256;
  private static final int MAX_BATCH_BYTES = 120 * 1024;
  private static final Duration OVERLOAD_PAUSE = Duration.ofMillis(10);

  private record Waiting(Write write, BooleanSupplier isWanted, long deadlineNanos, CompletableFuture<Outcome> outcome) {}

  private record Lane(long session, long sequence) {}

  private final EtcdGroup group;
  private final Self self;
  private final boolean addsData;
  private final Deque<Lane> idle = new ArrayDeque<>();
  /** Needs no limit: each entry belongs to a request, whose memory the port has counted. */
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private boolean isFlushDue;

  WriteLanes(EtcdGroup group, Self self, RandomGenerator random, boolean addsData) {
    this.group = group;
    this.self = self;
    this.addsData = addsData;
    random.longs(LANES).forEach(session -> idle.add(new Lane(session, 1)));
  }

  CompletionStage<Outcome> submit(Write write, BooleanSupplier isWanted) {
    Waiting entry = new Waiting(write, isWanted, self.nanos() + group.limit().toNanos(), new CompletableFuture<>());
    waiting.add(entry);
    self.events.proposed();
    flushSoon();
    return entry.outcome().thenApply(EtcdGroup::unlessRefused);
  }

  /** The requests that are already in the actor's mailbox join the batch. */
  private void flushSoon() {
    if (!isFlushDue && !waiting.isEmpty() && !idle.isEmpty()) {
      isFlushDue = true;
      self.tell(new FlushWrites(this));
    }
  }

  void flush() {
    isFlushDue = false;
    while (!idle.isEmpty() && !waiting.isEmpty()) {
      List<Waiting> batch = takeBatch();
      if (!batch.isEmpty()) {
        send(idle.pop(), batch);
      }
    }
  }

  private List<Waiting> takeBatch() {
    List<Waiting> batch = new ArrayList<>();
    long bytes = 0;
    while (!waiting.isEmpty() && batch.size() < MAX_BATCH_WRITES) {
      Write write = waiting.getFirst().write();
      bytes += write.isHeavy() ? MAX_BATCH_BYTES : write.sizeBytes();
      if (bytes > MAX_BATCH_BYTES && !batch.isEmpty()) {
        break;
      }
      Waiting next = waiting.removeFirst();
      if (next.isWanted().getAsBoolean() && self.nanos() - next.deadlineNanos() < 0) {
        batch.add(next);
      } else {
        self.events.proposalsEnded(1, true);
        next.outcome().completeExceptionally(EtcdError.TIMED_OUT.exception());
      }
    }
    return batch;
  }

  private void send(Lane lane, List<Waiting> batch) {
    List<Write> writes = new ArrayList<>(batch.size());
    for (Waiting entry : batch) {
      writes.add(entry.write());
    }
    EtcdCommand command = new EtcdCommand.Batch(lane.session(), lane.sequence(), Bounds.USUAL, writes);
    var _ = self.adopt(group.send(command, addsData)).whenComplete((reply, failure) -> {
      boolean isOverloaded = failure != null
          && EtcdError.in(failure).filter(EtcdError.TOO_MANY_REQUESTS::equals).isPresent();
      if (isOverloaded && self.nanos() - batch.getFirst().deadlineNanos() < 0) {
        self.ignoreErrors(self.after(OVERLOAD_PAUSE).thenRun(() -> send(lane, batch)));
        return;
      }
      self.events.proposalsEnded(batch.size(), failure != null);
      idle.push(new Lane(lane.session(), lane.sequence() + 1));
      flushSoon();
      for (int i = 0; i < batch.size(); i++) {
        CompletableFuture<Outcome> outcome = batch.get(i).outcome();
        boolean _ = failure == null
            ? outcome.complete(((Outcomes) reply).outcomes().get(i))
            : outcome.completeExceptionally(failure);
      }
    });
  }
}
