package io.flotilla.client;

import io.flotilla.client.LockRequest.Wish;
import io.flotilla.client.internal.Message;
import io.flotilla.client.internal.Reporter;
import io.flotilla.client.internal.Request;
import io.flotilla.client.internal.Transport;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The calls of {@link Flotilla} with futures. A future fails with the {@link FlotillaException} that the blocking call would
 * throw. Calls that are in progress at the same time have no order. Thread-safe.
 *
 * <p>Futures complete on the client's threads. Callbacks may block, and may call the client: while other results wait, the
 * client adds a thread every 10 ms. If you cancel a future, the client stops repeating its request, but a write may still be
 * applied. If you cancel the wait for a lock, the lease leaves the queue.
 */
public final class AsyncFlotilla {
  private final Transport transport;
  private final Resources resources;

  AsyncFlotilla(Transport transport, Resources resources) {
    this.transport = transport;
    this.resources = resources;
  }

  /** See {@link Flotilla#ping}. */
  public CompletableFuture<Void> ping() {
    return forUser(Ping.start(transport));
  }

  /** See {@link Flotilla#get(String)}. */
  public CompletableFuture<Optional<Entry>> get(String key) {
    return send(Operation.get(key).request(Result::entry));
  }

  /** See {@link Flotilla#get(String, Consistency)}. */
  public CompletableFuture<Optional<Entry>> get(String key, Consistency consistency) {
    return send(Operation.get(key).withConsistency(consistency).request(Result::entry));
  }

  /** See {@link Flotilla#put(String, byte[])}. */
  public CompletableFuture<Result> put(String key, byte[] value) {
    return execute(Operation.put(key, value));
  }

  /** See {@link Flotilla#put(String, String)}. */
  public CompletableFuture<Result> put(String key, String text) {
    return execute(Operation.put(key, text));
  }

  /** See {@link Flotilla#append}. */
  public CompletableFuture<Result> append(String key, byte[] suffix) {
    return execute(Operation.append(key, suffix));
  }

  /** See {@link Flotilla#add}. */
  public CompletableFuture<Long> add(String key, long by) {
    return send(Operation.add(key, by).request(Result::number));
  }

  /** See {@link Flotilla#delete}. */
  public CompletableFuture<Boolean> delete(String key) {
    return send(Operation.delete(key).request(Result::wasDeleted));
  }

  /** See {@link Flotilla#deletePrefix}. */
  public CompletableFuture<Long> deletePrefix(String prefix) {
    return forUser(RangeDeletion.ofPrefix(transport, prefix));
  }

  /** See {@link Flotilla#deleteRange}. */
  public CompletableFuture<Long> deleteRange(String start, String end) {
    return forUser(RangeDeletion.ofRange(transport, start, end));
  }

  /** See {@link Flotilla#execute(Operation)}. */
  public CompletableFuture<Result> execute(Operation operation) {
    return send(operation.request(Function.identity()));
  }

  /** See {@link Flotilla#execute(Batch)}. */
  public CompletableFuture<BatchResult> execute(Batch batch) {
    return send(batch.request("batch"));
  }

  /** See {@link Flotilla#scan(String)}. */
  public CompletableFuture<List<Entry>> scan(String prefix) {
    CompletableFuture<List<Entry>> result = new CompletableFuture<>();
    Futures.continueWith(Pages.readAll(transport, Scan.prefix(prefix)), result,
        pages -> result.complete(pages.stream().flatMap(page -> page.entries().stream()).toList()));
    return forUser(result);
  }

  /** See {@link Flotilla#scan(Scan)}. */
  public CompletableFuture<Page> scan(Scan scan) {
    return send(scan.request());
  }

  /** See {@link Flotilla#table}. */
  public AsyncTable table(String name) {
    return new AsyncTable(transport, name);
  }

  /** See {@link Flotilla#registers}. */
  public AsyncRegisters registers() {
    return new AsyncRegisters(transport);
  }

  /** See {@link Flotilla#transact}. The function runs on a thread of the client, and may block. */
  public CompletableFuture<Void> transact(Consumer<Transaction> function) {
    return transactAndGet(Transactions.withoutResult(function));
  }

  /** See {@link Flotilla#transactAndGet}. The function runs on a thread of the client, and may block. */
  public <T> CompletableFuture<T> transactAndGet(Function<Transaction, T> function) {
    CompletableFuture<T> result = new CompletableFuture<>();
    return result.completeAsync(() -> Transactions.run(transport, function, () -> !result.isDone()), transport.tasks());
  }

  /** See {@link Flotilla#transactOnce}. The function runs on a thread of the client, and may block. */
  public CompletableFuture<byte[]> transactOnce(String key, Function<Transaction, byte[]> function) {
    return transactAndGet(Transactions.once(key, function));
  }

  /** See {@link Flotilla#lease}. */
  public CompletableFuture<Lease> lease(String key, Duration ttl) {
    return forUser(Lease.grant(transport, resources, key, ttl));
  }

  /** See {@link Flotilla#lock(String, Duration)}. */
  public CompletableFuture<Lock> lock(String name, Duration ttl) {
    return withOwnLease(Wish.lock(name, Optional.empty()), ttl, Optional::orElseThrow);
  }

  /** See {@link Flotilla#lock(String, Lease)}. */
  public CompletableFuture<Lock> lock(String name, Lease lease) {
    return acquire(Wish.lock(name, Optional.empty()), lease, Optional::orElseThrow);
  }

  /** See {@link Flotilla#tryLock(String, Duration)}. */
  public CompletableFuture<Optional<Lock>> tryLock(String name, Duration ttl) {
    return tryLock(name, ttl, Duration.ZERO);
  }

  /** See {@link Flotilla#tryLock(String, Duration, Duration)}. */
  public CompletableFuture<Optional<Lock>> tryLock(String name, Duration ttl, Duration wait) {
    return withOwnLease(Wish.lock(name, Optional.of(wait)), ttl, Function.identity());
  }

  /** See {@link Flotilla#tryLock(String, Lease)}. */
  public CompletableFuture<Optional<Lock>> tryLock(String name, Lease lease) {
    return acquire(Wish.lock(name, Optional.of(Duration.ZERO)), lease, Function.identity());
  }

  /** See {@link Flotilla#semaphore}. */
  public CompletableFuture<Lock> semaphore(String name, int permits, Lease lease) {
    return acquire(new Wish(name, permits, new byte[0], Optional.empty()), lease, Optional::orElseThrow);
  }

  /** See {@link Flotilla#elect}. */
  public CompletableFuture<Lock> elect(String name, byte[] value, Lease lease) {
    return acquire(new Wish(name, 1, value, Optional.empty()), lease, Optional::orElseThrow);
  }

  private <T> CompletableFuture<T> acquire(Wish wish, Lease lease, Function<Optional<Lock>, T> view) {
    LockWait<T> result = new LockWait<>();
    new LockRequest(transport, Objects.requireNonNull(lease), wish, false, LockRequest.beginReport(transport, result))
        .start(result, view);
    return forUser(result);
  }

  private <T> CompletableFuture<T> withOwnLease(Wish wish, Duration ttl, Function<Optional<Lock>, T> view) {
    LockWait<T> result = new LockWait<>();
    CompletableFuture<Lease> granted = Lease.grant(transport, resources, wish.name(), ttl);
    Reporter.Report report = LockRequest.beginReport(transport, result);
    Futures.continueWith(granted, result, lease -> new LockRequest(transport, lease, wish, true, report).start(result, view));
    return forUser(result);
  }

  /** See {@link Flotilla#holders}. */
  public CompletableFuture<List<Holder>> holders(String name) {
    return send(Request.read("lock.holders", "holders of the lock '" + name + "'",
        Message.of("GET", "/v1/locks").withSegment(Keys.checked(name)),
        answer -> answer.body().objects("holders").stream().map(Holder::new).toList()));
  }

  /** See {@link Flotilla#watch(String, Consumer)}. */
  public CompletableFuture<Watch> watch(String prefix, Consumer<WatchEvent> listener) {
    return watch(Topic.prefix(prefix), listener);
  }

  /** See {@link Flotilla#watch(Topic, Consumer)}. */
  public CompletableFuture<Watch> watch(Topic topic, Consumer<WatchEvent> listener) {
    return forUser(Watch.start(transport, resources, topic, Optional.empty(), Objects.requireNonNull(listener)));
  }

  /** See {@link Flotilla#watch(Topic, String, Consumer)}. */
  public CompletableFuture<Watch> watch(Topic topic, String afterId, Consumer<WatchEvent> listener) {
    return forUser(Watch.start(transport, resources, topic, Optional.of(afterId), Objects.requireNonNull(listener)));
  }

  /** See {@link Flotilla#follow}. */
  public CompletableFuture<Followed> follow(String prefix) {
    return forUser(Followed.start(transport, resources, prefix));
  }

  private <T> CompletableFuture<T> send(Request<T> request) {
    return forUser(transport.send(request));
  }

  private <T> CompletableFuture<T> forUser(CompletableFuture<T> call) {
    return UserFuture.of(transport, call);
  }
}
