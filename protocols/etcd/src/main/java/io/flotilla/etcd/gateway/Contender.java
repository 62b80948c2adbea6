package io.flotilla.etcd.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.etcd.store.Condition;
import io.flotilla.etcd.store.Entry;
import io.flotilla.etcd.store.EtcdQuery.AtRevision;
import io.flotilla.etcd.store.EtcdQuery.Filter;
import io.flotilla.etcd.store.EtcdQuery.Scan;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Operation;
import io.flotilla.etcd.store.Transaction;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.LockMessages.LeaderKey;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * One client in the queue of a lock or an election. Its key is the name, a slash and its lease in hexadecimal, and the
 * key that was created first owns the lock. The recipe of etcd's Go client has the same keys, so both kinds of clients
 * exclude each other.
 */
final class Contender {
  static final Comparator<Entry> BY_CREATION = Comparator.comparingLong(entry -> entry.version().createRevision());

  private final GatewayContext context;
  private final Listings listings;
  private final Call call;
  private final KeySpan queue;
  private final byte[] key;
  private final long lease;
  private long createRevision;
  /** A client that asks again may already hold the lock. Then a failure must not take it away. */
  private boolean hasWaited;

  Contender(GatewayContext context, Listings listings, Call call, byte[] name, long lease) {
    this.context = context;
    this.listings = listings;
    this.call = call;
    this.lease = lease;
    queue = queueOf(name);
    key = join(queue.start(), Long.toString(lease, 16));
    Transactions.requireKey(key);
  }

  static KeySpan queueOf(byte[] name) {
    return KeySpan.ofPrefix(join(name, "/"));
  }

  private static byte[] join(byte[] start, String end) {
    return ByteBuffer.allocate(start.length + end.length()).put(start).put(end.getBytes(US_ASCII)).array();
  }

  LeaderKey leaderKey(byte[] name) {
    return new LeaderKey(name, key, createRevision, lease);
  }

  /**
   * Joins the queue, unless the lease is already in it, and waits for the turn. Returns the store's revision at that
   * moment.
   *
   * @param value empty for a lock, whose key keeps its value
   */
  CompletionStage<Long> acquire(Optional<byte[]> value) {
    Operation put = new Operation.Put(key, value.orElseGet(() -> new byte[0]), lease);
    return context.execute(call, Transaction.when(Condition.createdAt(key, 0), put)).thenCompose(joined -> {
      if (!joined.hasHeld()) {
        return rejoin(value).thenCompose(_ -> awaitTurn())
            .whenComplete((_, failure) -> leaveIf(failure != null && hasWaited));
      }
      createRevision = joined.revision();
      return completedFuture(joined).thenCompose(_ -> awaitTurn()).whenComplete((_, failure) -> leaveIf(failure != null));
    });
  }

  private CompletionStage<?> rejoin(Optional<byte[]> value) {
    return context.pages.get(call, key).thenCompose(found -> {
      EtcdError.SESSION_EXPIRED.unless(!found.entries().isEmpty());
      Entry own = found.entries().getFirst();
      createRevision = own.version().createRevision();
      return value.filter(wanted -> !Arrays.equals(wanted, own.value()))
          .map(wanted -> context.execute(call, whileInQueue(new Operation.Put(key, wanted, lease))))
          .orElseGet(() -> completedFuture(null));
    });
  }

  /** The client of a node that stops keeps its place, and asks another node. */
  private void leaveIf(boolean hasFailed) {
    if (hasFailed && !context.isStopping()) {
      context.writeInBackground(whileInQueue(new Operation.Delete(KeySpan.only(key))));
    }
  }

  private Transaction whileInQueue(Operation operation) {
    return Transaction.when(Condition.createdAt(key, createRevision), operation);
  }

  /** One read finds the own key, and the last one before it. So a client whose lease has ended never gets the lock. */
  private CompletionStage<Long> awaitTurn() {
    Scan upToOwn = Scan.of(queue, new AtRevision(0)).withValues(false).withFilter(new Filter(0, 0, 0, createRevision));
    return listings.first(call, upToOwn, BY_CREATION.reversed(), 2).thenCompose(last -> {
      List<Entry> entries = last.entries();
      EtcdError.SESSION_EXPIRED.unless(!entries.isEmpty() && Arrays.equals(entries.getFirst().key(), key));
      return entries.size() == 1
          ? completedFuture(last.revision())
          : awaitChange(entries.getLast(), last.revision()).thenCompose(_ -> awaitTurn());
    });
  }

  private CompletionStage<Void> awaitChange(Entry predecessor, long knownRevision) {
    hasWaited = true;
    Wakeup wakeup = new Wakeup(context.feed, call, KeySpan.only(predecessor.key()), knownRevision);
    return context.pages.get(call, predecessor.key()).thenCompose(now -> {
      if (now.entries().stream().noneMatch(entry -> entry.position().equals(predecessor.position()))) {
        wakeup.close();
      }
      return wakeup.woken();
    });
  }
}
