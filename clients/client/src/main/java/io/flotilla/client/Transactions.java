package io.flotilla.client;

import io.flotilla.client.NotAppliedException.Reason;
import io.flotilla.client.internal.Backoff;
import io.flotilla.client.internal.Transport;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs a function as a transaction. If something that it has read changes before the commit, it runs again. */
final class Transactions {
  private static final Backoff BETWEEN_RUNS = new Backoff(Duration.ofMillis(2), Duration.ofMillis(100));

  private Transactions() {}

  static Function<Transaction, Void> withoutResult(Consumer<Transaction> function) {
    return transaction -> {
      function.accept(transaction);
      return null;
    };
  }

  /** Runs the function only if the key does not exist, and stores the result there. */
  static Function<Transaction, byte[]> once(String key, Function<Transaction, byte[]> function) {
    return transaction -> transaction.get(key).orElseGet(() -> {
      byte[] result = function.apply(transaction);
      transaction.put(key, result);
      return result;
    });
  }

  /** Blocks. Once {@code isWanted} is false, no commit starts. */
  static <T> T run(Transport transport, Function<Transaction, T> function, BooleanSupplier isWanted) {
    long deadlineNanos = System.nanoTime() + transport.timeout().toNanos();
    List<String> expectedKeys = List.of();
    for (int conflicts = 0; conflicts == 0 || System.nanoTime() - deadlineNanos < 0; conflicts++) {
      Transaction transaction = new Transaction(transport, snapshotOf(transport, expectedKeys));
      T result = null;
      Optional<RuntimeException> thrown = Optional.empty();
      try {
        result = function.apply(transaction);
      } catch (RuntimeException e) {
        thrown = Optional.of(e);
      }
      transaction.end();
      if (Thread.currentThread().isInterrupted() || !isWanted.getAsBoolean()) {
        throw new NotAppliedException(Reason.INTERRUPTED, "the transaction was interrupted", thrown.orElse(null));
      }
      // Outdated reads may not have fitted together, so a refusal or an exception counts only after they are checked.
      Optional<RuntimeException> failure = thrown.or(transaction::refusal);
      if (commit(transport, transaction, failure.isEmpty())) {
        if (failure.isPresent()) {
          throw failure.get();
        }
        return result;
      }
      expectedKeys = transaction.keysForSnapshot();
      LockSupport.parkNanos(BETWEEN_RUNS.nanosAfter(conflicts));
    }
    throw new NotAppliedException(Reason.CONTENDED,
        "transaction: other writers have changed its keys in each run for " + transport.timeout().toMillis() + " ms");
  }

  /**
   * Reads the keys in one batch, which waits for its turn among the writers. Separate reads of many busy keys would rarely stay
   * unchanged until their check. Empty if the store refuses the batch as too large.
   */
  private static Map<String, Optional<Entry>> snapshotOf(Transport transport, List<String> keys) {
    Map<String, Optional<Entry>> snapshot = new HashMap<>();
    if (keys.isEmpty()) {
      return snapshot;
    }
    try {
      Batch gets = Batch.of(keys.stream().map(Operation::get).toList());
      List<Result> results = Futures.await(transport.send(gets.request("transaction"))).results();
      for (int i = 0; i < keys.size(); i++) {
        snapshot.put(keys.get(i), results.get(i).entry());
      }
    } catch (NotAppliedException e) {
      if (e.reason() != Reason.INVALID) {
        throw e;
      }
    }
    return snapshot;
  }

  /** Returns false if the reads are outdated. */
  private static boolean commit(Transport transport, Transaction transaction, boolean writes) {
    Optional<Batch> batch = transaction.batch(writes);
    if (batch.isEmpty()) {
      return true;
    }
    try {
      CompletableFuture<BatchResult> call = transport.send(batch.get().request("transaction"));
      return (batch.get().isWrite() ? Futures.awaitWrite(call) : Futures.await(call)).checksHeld();
    } catch (ConditionFailedException e) {
      if (e.failedCheck().stream().anyMatch(transaction::isRead)) {
        return false;
      }
      throw e;
    } catch (NotAppliedException e) {
      if (e.isAboutShardBorder()) {
        return false;
      }
      throw e;
    }
  }
}
