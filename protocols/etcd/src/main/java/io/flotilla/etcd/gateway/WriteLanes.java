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
 *
 * <p>The bytes in flight are bounded. Only a few small batches are in flight, so that small writes gather into large ones.
 */
final class WriteLanes {
  /** The group remembers each session that has been used, so their number is bounded too. */
  private static final int LANES = 32;
  /** Three gateways together stay below a leader's default {@code max-in-flight-size}. */
  private static final int MAX_BYTES_IN_FLIGHT = 4 << 20;
  /** What a heavy write counts. Otherwise many of them could delay the other nodes' renewals. */
  private static final int HEAVY_BYTES = MAX_BYTES_IN_FLIGHT / 4;
  private static final int MAX_SMALL_BATCHES = 4;
  private static final int MAX_BATCH_WRITES = 256;
  private static final int MAX_BATCH_BYTES = 120 * 1024;
  private static final int SMALL_BATCH_BYTES = MAX_BATCH_BYTES / 2;
  private static final Duration OVERLOAD_PAUSE = Duration.ofMillis(10);

  private record Waiting(Write write, long bytes, BooleanSupplier isWanted, long deadlineNanos, CompletableFuture<Outcome> outcome) {}

  private record Lane(long session, long sequence) {}

  private final EtcdGroup group;
  private final Self self;
  private final boolean addsData;
  private final Deque<Lane> idle = new ArrayDeque<>();
  /** Needs no limit: each entry belongs to a request, whose memory the port has counted. */
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private long waitingBytes;
  private long bytesInFlight;
  private int smallBatches;
  private boolean isFlushDue;

  WriteLanes(EtcdGroup group, Self self, RandomGenerator random, boolean addsData) {
    this.group = group;
    this.self = self;
    this.addsData = addsData;
    random.longs(LANES).forEach(session -> idle.add(new Lane(session, 1)));
  }

  CompletionStage<Outcome> submit(Write write, BooleanSupplier isWanted) {
    long bytes = Math.max(write.sizeBytes(), write.isHeavy() ? HEAVY_BYTES : 0);
    Waiting entry = new Waiting(write, bytes, isWanted, self.nanos() + group.limit().toNanos(), new CompletableFuture<>());
    waiting.add(entry);
    waitingBytes += bytes;
    self.events.proposed();
    flushSoon();
    return entry.outcome().thenApply(EtcdGroup::unlessRefused);
  }

  /** The requests that are already in the actor's mailbox join the batch. */
  private void flushSoon() {
    if (!isFlushDue && maySend()) {
      isFlushDue = true;
      self.tell(new FlushWrites(this));
    }
  }

  void flush() {
    isFlushDue = false;
    while (maySend()) {
      List<Waiting> batch = takeBatch();
      if (!batch.isEmpty()) {
        countInFlight(batch, 1);
        send(idle.pop(), batch);
      }
    }
  }

  private boolean maySend() {
    boolean hasRoom = !idle.isEmpty() && bytesInFlight < MAX_BYTES_IN_FLIGHT;
    boolean isWorthALane = smallBatches < MAX_SMALL_BATCHES || !isSmall(waiting.size(), waitingBytes);
    return !waiting.isEmpty() && hasRoom && isWorthALane;
  }

  private static boolean isSmall(int writes, long bytes) {
    return writes < MAX_BATCH_WRITES && bytes < SMALL_BATCH_BYTES;
  }

  /** {@code sign} is 1 when the batch leaves, and -1 when it ends. */
  private void countInFlight(List<Waiting> batch, int sign) {
    long bytes = 0;
    for (Waiting entry : batch) {
      bytes += entry.bytes();
    }
    bytesInFlight += sign * bytes;
    smallBatches += isSmall(batch.size(), bytes) ? sign : 0;
  }

  private List<Waiting> takeBatch() {
    List<Waiting> batch = new ArrayList<>();
    long bytes = 0;
    while (!waiting.isEmpty() && batch.size() < MAX_BATCH_WRITES) {
      bytes += waiting.getFirst().bytes();
      if (bytes > MAX_BATCH_BYTES && !batch.isEmpty()) {
        break;
      }
      Waiting next = waiting.removeFirst();
      waitingBytes -= next.bytes();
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
      countInFlight(batch, -1);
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
