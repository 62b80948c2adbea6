package io.flotilla.kv.coordination;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.register.RegisterClient;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.Claim;
import io.flotilla.kv.Contender;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvAnswer;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.RangeDeleted;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.Topic;
import io.flotilla.kv.WatchId;
import io.flotilla.kv.call.OpenCalls;
import io.flotilla.kv.transaction.Outcome;
import io.flotilla.kv.transaction.Resolver;
import io.flotilla.kv.transaction.Transaction;
import io.flotilla.kv.transaction.Transactions;
import io.flotilla.kv.watch.WatchEvent;
import io.flotilla.kv.watch.Watches;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * A client of the store with transactions, leases, locks and watches. Where a method returns a lease, lock or watch, a refusal fails the result with a
 * {@link CoordinationException}. An application's callbacks may block. Those of a node's own client must not. Thread-safe.
 */
public final class CoordinationClient implements KvClient {
  /** A waiting lease reads its place after this time, in case another process has removed it from the queue. */
  private static final Duration WAIT_LIMIT = Duration.ofSeconds(15);
  private static final byte[] NO_VALUE = new byte[0];
  /** Begins the names of a node's event loops. */
  private static final String LOOP_THREADS = "flotilla-loop";

  private final KvClient store;
  private final Watches watches;
  private final KeepAlives keepAlives;
  private final Transactions transactions;
  private final Resolver resolver;
  private final ClientTime time;
  private final RandomGenerator random;
  private final Executor callbacks;
  private final Executor listeners;
  private final OpenCalls calls;
  private final Closing closing = new Closing();

  /** Programs get their client from {@code KvClients.connect}. */
  public CoordinationClient(KvClient store, GroupClient groups, ClusterDirectory directory, ClientTime time, RandomGenerator random,
      Watches.Spawner spawner) {
    this(store, groups, directory, time, random, spawner, Runnable::run,
        task -> time.system().dispatchers().lookup(DispatcherSelector.blocking()).execute(task));
  }

  CoordinationClient(KvClient store, GroupClient groups, ClusterDirectory directory, ClientTime time, RandomGenerator random,
      Watches.Spawner spawner, Executor callbacks, Executor listeners) {
    this.callbacks = callbacks;
    this.listeners = listeners;
    this.calls = new OpenCalls(callbacks);
    this.store = store;
    this.watches = new Watches(store, groups, directory, time.clock(), spawner, calls);
    this.keepAlives = new KeepAlives(store, directory, time);
    this.transactions = new Transactions(store, directory, time.clock(), reply -> reply.toCompletableFuture().join());
    this.resolver = new Resolver(
        request -> calls.make(() -> groups.send(request), OpenCalls::refusal, new GroupReply.OutcomeUnknown()), directory, time);
    this.time = time;
    this.random = random;
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest request) {
    return store.execute(request);
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest.Write write, SessionStamp stamp) {
    return store.execute(write, stamp);
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest.Batch batch, Claim claim) {
    return store.execute(batch, claim);
  }

  @Override
  public CompletionStage<KvAnswer> ask(KvRequest request) {
    return store.ask(request);
  }

  @Override
  public CompletionStage<KvAnswer> ask(KvRequest.Write write, SessionStamp stamp) {
    return store.ask(write, stamp);
  }

  @Override
  public CompletionStage<KvAnswer> refuse(Key firstKey, SessionStamp stamp, KvReply refusal) {
    return store.refuse(firstKey, stamp, refusal);
  }

  @Override
  public Contender newContender() {
    return store.newContender();
  }

  @Override
  public Optional<RegisterClient> registerProposer() {
    return store.registerProposer();
  }

  // Ranges

  /**
   * Deletes all keys of the range, and returns their number. It sends one {@link KvRequest.DeleteRange} after another,
   * so it is not atomic. If the result fails, some keys may be deleted, and the same call deletes the rest. If the
   * caller cancels the result, no further page is sent.
   */
  public CompletableFuture<Long> deleteRange(KeyRange range) {
    CompletableFuture<Long> result = new CompletableFuture<>();
    deletePages(range, 0, result);
    return result;
  }

  private void deletePages(KeyRange range, long keysBefore, CompletableFuture<Long> result) {
    ask(new KvRequest.DeleteRange(range)).whenComplete((answer, failure) -> {
      if (!(answer instanceof RangeDeleted page)) {
        result.completeExceptionally(failure != null ? failure : new CoordinationException(
            "the deletion has stopped after at least %d keys".formatted(keysBefore), KvAnswer.toReply(answer)));
      } else if (page.rest().isEmpty()) {
        result.complete(keysBefore + page.deleted());
      } else if (!result.isDone()) {
        deletePages(page.rest().get(), keysBefore + page.deleted(), result);
      }
    });
  }

  // Transactions

  /**
   * Runs the function as a strictly serializable transaction over any keys, and blocks until it has ended. The function runs again after a conflict,
   * so it must have no side effects. If it throws, nothing is written, and this method throws the same exception.
   *
   * @throws IllegalStateException if it is called on a thread of the actor system, where it would block the replies that it waits for
   */
  public <T> Outcome<T> transact(Function<Transaction, T> function) {
    String thread = Thread.currentThread().getName();
    if (thread.startsWith(LOOP_THREADS) || thread.startsWith(time.system().name() + "-pekko.actor.default-dispatcher")) {
      throw new IllegalStateException("transact blocks, so it must not run on a thread of the actor system; call it from a virtual thread");
    }
    return transactions.run(function);
  }

  /**
   * Like {@link #transact}, and stores the result under the key in the same transaction. If the key exists, returns its value without running the
   * function. So a program can repeat the call after a crash or an unknown outcome. The key stays until the program deletes it.
   */
  public Outcome<byte[]> transactOnce(String key, Function<Transaction, byte[]> function) {
    return transact(transaction -> transaction.get(key).orElseGet(() -> {
      byte[] result = function.apply(transaction);
      transaction.put(key, result);
      return result;
    }));
  }

  /** Lists and finishes transactions that other clients have left. */
  public Resolver resolver() {
    return resolver;
  }

  // Leases

  /** Takes a lease that renews itself. It can bind this key, or all keys and locks that are equal to it up to the end of a <code>{tag}</code>. */
  public CompletableFuture<Lease> lease(String key, Duration ttl) {
    long sentNanos = time.nanos();
    CompletableFuture<Lease> result = new CompletableFuture<>();
    execute(new KvRequest.Grant(Key.of(key), new Lifetime.Ttl(ttl))).whenComplete((reply, failure) -> {
      if (!(reply instanceof KvReply.Granted granted)) {
        result.completeExceptionally(failure != null ? failure : new CoordinationException("no lease for '%s'".formatted(key), reply));
        return;
      }
      Lease lease = new Lease(this, time, granted, new UUID(random.nextLong(), random.nextLong()), callbacks, closing);
      if (!closing.maybeStart(() -> lease.start(sentNanos), lease::withdraw, lease.lost())) {
        result.completeExceptionally(Lease.lostException());
      } else if (!result.complete(lease)) {
        lease.giveUp();
      }
    });
    return result;
  }

  /** Renews a lease once, together with others. The reply is {@link KvReply.Granted}, or {@link KvReply.NoLease} if it has ended. */
  public CompletionStage<KvReply> keepAlive(LeaseId lease) {
    return calls.make(() -> keepAlives.renew(lease), OpenCalls::refusal, new KvReply.OutcomeUnknown());
  }

  // Locks

  /**
   * Waits for a lock. Fails if the lease is lost. If the caller cancels the result or lets it time out, the lease leaves the queue. The holder is
   * the lease and not the thread, so threads that must exclude each other need a lease each.
   */
  public CompletableFuture<HeldLock> lock(String name, Lease lease) {
    return semaphore(name, 1, lease);
  }

  /** Waits for one of the permits, like {@link #lock}. All users of the semaphore must name the same number. */
  public CompletableFuture<HeldLock> semaphore(String name, int permits, Lease lease) {
    return acquire(new KvRequest.Join(Key.of(name), lease.lifetime(), permits, NO_VALUE, true), lease, Optional::orElseThrow);
  }

  /** Waits until the lease is the leader, like {@link #lock}. Others see the value with {@link KvRequest.GetLock}, or by watching the lock. */
  public CompletableFuture<HeldLock> elect(String name, byte[] value, Lease lease) {
    return acquire(new KvRequest.Join(Key.of(name), lease.lifetime(), 1, value, true), lease, Optional::orElseThrow);
  }

  /** Takes the lock if it is free. */
  public CompletableFuture<Optional<HeldLock>> tryLock(String name, Lease lease) {
    return acquire(new KvRequest.Join(Key.of(name), lease.lifetime(), 1, NO_VALUE, false), lease, Function.identity());
  }

  private <T> CompletableFuture<T> acquire(KvRequest.Join join, Lease lease, Function<Optional<HeldLock>, T> resultOf) {
    CompletableFuture<T> result = lease.newWaiter(join.lock());
    lease.write(join).thenAccept(joined -> onPlace(join, lease, joined, result, resultOf));
    return result;
  }

  private <T> void onPlace(KvRequest.Join join, Lease lease, KvReply place, CompletableFuture<T> result, Function<Optional<HeldLock>, T> resultOf) {
    if (!lease.isValid() || place instanceof KvReply.NoLease) {
      lease.lose();
    }
    if (result.isDone()) {
      return;
    }
    switch (place) {
      case KvReply.Held held -> {
        if (lease.maybeHold(result)) {
          result.complete(resultOf.apply(Optional.of(new HeldLock(join.lock(), lease, held.token()))));
        }
      }
      case KvReply.Queued _ when join.queues() ->
          awaitTurn(join.lock(), place, WAIT_LIMIT).thenAccept(next -> onPlace(join, lease, next, result, resultOf));
      case KvReply.Queued _, KvReply.Taken _ -> result.complete(resultOf.apply(Optional.empty()));
      case KvReply refusal -> result.completeExceptionally(new CoordinationException("cannot take the lock '%s'".formatted(join.lock()), refusal));
    }
  }

  /** If the reply to a {@link KvRequest.Join} is {@link KvReply.Queued}, waits until the lease holds the lock. Returns its latest place. */
  public CompletionStage<KvReply> awaitTurn(Key lock, KvReply joined, Duration limit) {
    return awaitTurn(lock, joined, limit, () -> true);
  }

  /** The same, but the wait also ends soon after {@code isWanted} has become false. It must not block. The lease stays in the queue. */
  public CompletionStage<KvReply> awaitTurn(Key lock, KvReply joined, Duration limit, BooleanSupplier isWanted) {
    return calls.make(() -> new LockWait(this, time, lock, limit, isWanted).start(joined), OpenCalls::refusal, joined);
  }

  // Watches

  /** Starts a watch. The listener receives every change that is made after the result has completed. It may block. */
  public CompletableFuture<Watch> watch(Topic topic, Consumer<WatchEvent> listener) {
    return watch(topic, Optional.empty(), listener);
  }

  /** Continues a watch after the id, if there is one. */
  public CompletableFuture<Watch> watch(Topic topic, Optional<WatchId> after, Consumer<WatchEvent> listener) {
    return watches.current(topic, after).thenApply(Watch::pageOf).thenApply(now -> startWatch(topic, after.orElse(now.next()), listener))
        .thenApply(Watch::loggingFailure).toCompletableFuture();
  }

  Watch startWatch(Topic topic, WatchId after, Consumer<WatchEvent> listener) {
    Watch watch = new Watch(watches, topic, after, listener, listeners);
    if (!closing.maybeStart(watch::poll, () -> watch.closeOn(callbacks), watch.ended())) {
      watch.close();
    }
    return watch;
  }

  /** Reads the keys with this prefix, and keeps the copy up to date until it is closed. */
  public CompletableFuture<Followed> follow(String prefix) {
    Followed followed = new Followed(this, time, prefix);
    return followed.load().thenApply(_ -> followed).toCompletableFuture();
  }

  /** For callers that pull events at their own pace. */
  public Watches watches() {
    return watches;
  }

  /**
   * {@inheritDoc} Watches end. Leases that are still open count as lost, and expire by themselves. So do the locks that they
   * hold. But waiters leave their queues, and releases and revocations in progress are finished, within ten seconds.
   */
  @Override
  public void close() {
    closing.run();
    calls.close();
    CompletableFuture.runAsync(() -> { }, callbacks).join(); // The ends of leases and watches were queued before this.
    store.close();
  }
}
