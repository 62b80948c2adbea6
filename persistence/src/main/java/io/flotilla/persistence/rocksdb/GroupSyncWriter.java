package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.CommitDelay;
import io.flotilla.persistence.segment.EventWrite;
import io.flotilla.persistence.segment.SegmentLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Writes changes to the database and to the segments, in batches. Changes from all callers that arrive during a sync form the next batch,
 * which needs only one sync. A batch is for one of the two. All changes take effect in the order in which they were queued.
 *
 * <p>Only one batch is written at a time, as a task of the executor. On a node, the journal actor and this writer share one thread. Messages that
 * arrive during a sync are handled after it, and their writes form the next batch. After a slow sync, that batch waits for the
 * {@link CommitDelay}.
 */
final class GroupSyncWriter {
  /** A change to the database. Its methods run on the writer's thread. */
  @FunctionalInterface
  interface Operation {
    /** Adds the change to the batch. An exception fails only this operation. */
    void addTo(WriteBatch batch) throws RocksDBException;

    /** Whether {@link #addTo} reads the database, so that all earlier operations must be written first. */
    default boolean readsDatabase() {
      return false;
    }

    /** Called once the change is written, before the next batch. */
    default void onWritten() {}
  }

  /** A batch takes no more writes once it has reached this size. */
  private static final long MAX_GROUP_BYTES = 4 << 20;

  private sealed interface Work {
    CompletableFuture<?> done();
  }

  private record Pending(Operation operation, CompletableFuture<Void> done) implements Work {}

  private record Appending(SegmentLog segments, List<EventWrite> writes, CompletableFuture<Void> done) implements Work {}

  private record Step<T>(Supplier<T> task, CompletableFuture<T> done) implements Work {
    void run() {
      done.complete(task.get());
    }
  }

  private final RocksDatabase database;
  private final LongSupplier clockNanos;
  private final LongFunction<Executor> executorAfterNanos;
  private final Queue<Work> queue = new ConcurrentLinkedQueue<>();
  private final AtomicInteger queued = new AtomicInteger();
  private final CompletableFuture<RuntimeException> failure = new CompletableFuture<>();
  private volatile LongConsumer onSynced = _ -> { };
  private volatile long nextBatchNanos;

  GroupSyncWriter(RocksDatabase database, Executor executor) {
    this(database, System::nanoTime,
        nanos -> nanos > 0 ? CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, executor) : executor);
  }

  GroupSyncWriter(RocksDatabase database, LongSupplier clockNanos, LongFunction<Executor> executorAfterNanos) {
    this.database = database;
    this.clockNanos = clockNanos;
    this.executorAfterNanos = executorAfterNanos;
    nextBatchNanos = clockNanos.getAsLong();
  }

  /**
   * Queues an operation.
   *
   * @return completed, on the executor's thread, once the operation is durable. If the disk fails, the operation may or may not be written, and
   *     all later operations fail too: after a failed sync the kernel may have dropped the data, so a later successful sync would prove nothing
   */
  CompletableFuture<Void> submit(Operation operation) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    enqueue(new Pending(operation, done));
    return done;
  }

  /** Like {@link #submit}, for events in the segments. Writes whose numbers do not rise fail alone. */
  CompletableFuture<Void> append(SegmentLog segments, List<EventWrite> writes) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    enqueue(new Appending(segments, writes, done));
    return done;
  }

  /** Queues a task that runs between two batches, and may write by itself. An exception counts as a failure of the disk. */
  <T> CompletableFuture<T> run(Supplier<T> task) {
    CompletableFuture<T> done = new CompletableFuture<>();
    enqueue(new Step<>(task, done));
    return done;
  }

  private void enqueue(Work work) {
    queue.add(work);
    if (queued.getAndIncrement() == 0) {
      scheduleBatch();
    }
  }

  private void scheduleBatch() {
    executorAfterNanos.apply(Math.max(0, nextBatchNanos - clockNanos.getAsLong())).execute(this::writeBatch);
  }

  /** Completed once all earlier operations are written. Reads after that see them. */
  CompletableFuture<Void> flushed() {
    return submit(_ -> {});
  }

  /** Completed with the cause when a write fails. After that all operations fail until the database is opened again. */
  CompletionStage<RuntimeException> failure() {
    return failure;
  }

  synchronized void reportSyncsTo(LongConsumer listener) {
    onSynced = onSynced.andThen(listener);
  }

  private void writeBatch() {
    List<Work> taken = new ArrayList<>();
    try {
      Work first = takeNext(taken);
      if (failure.isDone()) {
        throw failure.join();
      }
      switch (first) {
        case Pending operation -> writeOperations(operation, taken);
        case Appending appending -> writeEvents(appending, taken);
        case Step<?> step -> step.run();
      }
    } catch (RuntimeException e) {
      boolean _ = failure.complete(e);
      taken.forEach(work -> work.done().completeExceptionally(e));
    } finally {
      if (queued.addAndGet(-taken.size()) > 0) {
        scheduleBatch();
      }
    }
  }

  private Work takeNext(List<Work> taken) {
    taken.add(queue.remove());
    return taken.getLast();
  }

  private void writeEvents(Appending first, List<Work> taken) {
    long startedNanos = clockNanos.getAsLong();
    long bytes = add(first);
    while (bytes < MAX_GROUP_BYTES && queue.peek() instanceof Appending next) {
      takeNext(taken);
      bytes += add(next);
    }
    first.segments.sync();
    long syncNanos = clockNanos.getAsLong() - startedNanos;
    onSynced.accept(syncNanos);
    // After a full batch, the disk's bandwidth is the limit.
    nextBatchNanos = startedNanos + syncNanos + (bytes < MAX_GROUP_BYTES ? CommitDelay.nanosAfter(syncNanos) : 0);
    taken.forEach(work -> work.done().complete(null));
  }

  /** Returns the size. */
  private static long add(Appending next) {
    long bytes = 0;
    for (EventWrite write : next.writes) {
      if (!next.segments.maybeAppend(write)) {
        next.done.completeExceptionally(new IllegalArgumentException("%s: event %d is not above its earlier ones. Does another actor have this id?"
            .formatted(write.persistenceId(), write.events().getFirst().sequenceNr())));
        break;
      }
      bytes += write.sizeBytes();
    }
    return bytes;
  }

  private void writeOperations(Pending first, List<Work> taken) {
    try (WriteBatch batch = new WriteBatch()) {
      List<Pending> operations = new ArrayList<>();
      if (add(first, batch)) {
        operations.add(first);
      }
      while (queue.peek() instanceof Pending next && fits(next, batch)) {
        takeNext(taken);
        if (add(next, batch)) {
          operations.add(next);
        }
      }
      commit(batch, operations);
    }
  }

  private boolean fits(Pending next, WriteBatch batch) {
    return batch.count() == 0 || (!next.operation.readsDatabase() && batch.getDataSize() < MAX_GROUP_BYTES);
  }

  private static boolean add(Pending next, WriteBatch batch) {
    try {
      batch.setSavePoint();
      try {
        next.operation.addTo(batch);
        batch.popSavePoint();
        return true;
      } catch (RocksDBException | RuntimeException e) {
        batch.rollbackToSavePoint();
        throw e;
      }
    } catch (RocksDBException | RuntimeException e) {
      next.done.completeExceptionally(e);
      return false;
    }
  }

  private void commit(WriteBatch batch, List<Pending> operations) {
    if (batch.count() > 0) {
      long startedNanos = clockNanos.getAsLong();
      database.write(batch);
      onSynced.accept(clockNanos.getAsLong() - startedNanos);
    }
    operations.forEach(it -> it.operation.onWritten());
    operations.forEach(it -> it.done.complete(null));
  }
}
