package io.flotilla.persistence.rocksdb;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Writes changes to the database, in batches. Operations from all callers that arrive during a sync form the next batch, which needs only one
 * sync. Operations take effect in the order of {@link #submit}.
 *
 * <p>Only one batch is written at a time, as a task of the executor. On a node, the journal actor and this writer share one thread. Messages that
 * arrive during a sync are handled after it, and their writes form the next batch.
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
  }

  /** A batch takes no more writes once it has reached this size. */
  private static final long MAX_GROUP_BYTES = 4 << 20;

  private record Pending(Operation operation, CompletableFuture<Void> done) {}

  private final RocksDatabase database;
  private final Executor executor;
  private final Queue<Pending> queue = new ConcurrentLinkedQueue<>();
  private final AtomicInteger queued = new AtomicInteger();
  private final CompletableFuture<RuntimeException> failure = new CompletableFuture<>();
  private volatile LongConsumer onSynced = _ -> { };

  GroupSyncWriter(RocksDatabase database, Executor executor) {
    this.database = database;
    this.executor = executor;
  }

  /**
   * Queues an operation.
   *
   * @return completed, on the executor's thread, once the operation is durable. If the disk fails, the operation may or may not be written, and
   *     all later operations fail too: after a failed sync the kernel may have dropped the data, so a later successful sync would prove nothing
   */
  CompletableFuture<Void> submit(Operation operation) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    queue.add(new Pending(operation, done));
    if (queued.getAndIncrement() == 0) {
      executor.execute(this::writeBatch);
    }
    return done;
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
    int taken = 0;
    try (WriteBatch batch = new WriteBatch()) {
      List<Pending> operations = new ArrayList<>();
      for (Pending next = queue.peek(); next != null && fits(next, batch); next = queue.peek()) {
        queue.remove();
        taken++;
        if (add(next, batch)) {
          operations.add(next);
        }
      }
      commit(batch, operations);
    } finally {
      if (queued.addAndGet(-taken) > 0) {
        executor.execute(this::writeBatch);
      }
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
    try {
      if (failure.isDone()) {
        throw failure.join();
      }
      if (batch.count() > 0) {
        long startedNanos = System.nanoTime();
        database.write(batch);
        onSynced.accept(System.nanoTime() - startedNanos);
      }
    } catch (RuntimeException e) {
      boolean _ = failure.complete(e);
      operations.forEach(it -> it.done.completeExceptionally(e));
      return;
    }
    operations.forEach(it -> it.done.complete(null));
  }
}
