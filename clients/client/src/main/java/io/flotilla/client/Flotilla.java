package io.flotilla.client;

import static io.flotilla.client.Futures.await;
import static io.flotilla.client.Futures.awaitWrite;

import io.flotilla.client.internal.Transport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A client of a Flotilla cluster. Share one among all threads of a program, and close it at the end.
 *
 * <pre>{@code
 * try (Flotilla store = Flotilla.at("https://a:8080", "https://b:8080").token(token).connect()) {
 *   store.put("greeting", "hello");
 *   try (Lock lock = store.lock("{job}lock", Duration.ofSeconds(10))) {
 *     store.transact(tx -> {
 *       tx.require(lock);
 *       tx.add("{job}runs", 1);
 *     });
 *   }
 * }
 * }</pre>
 *
 * <p>Calls block, and {@link #async} has the same calls with futures. If a node fails, the client repeats the request at the
 * next one until the {@linkplain FlotillaBuilder#timeout time limit}. The store still applies a write only once. A call that
 * fails throws a {@link NotAppliedException} or an {@link OutcomeUnknownException}.
 *
 * <p>A key has 1 to 4,096 bytes of UTF-8. Other keys cause an {@link IllegalArgumentException}. By default, a value has at
 * most 1 MiB.
 */
public final class Flotilla implements AutoCloseable {
  private final Transport transport;
  private final Resources resources = new Resources();
  private final Resources caches = new Resources();
  private final AsyncFlotilla async;

  Flotilla(Transport transport) {
    this.transport = transport;
    this.async = new AsyncFlotilla(transport, resources);
  }

  /** Begins a client for the nodes with these URLs, such as {@code https://a:8080}. It never uses any others. */
  public static FlotillaBuilder at(String... urls) {
    return at(List.of(urls));
  }

  /** Like {@link #at(String...)}. */
  public static FlotillaBuilder at(List<String> urls) {
    return new FlotillaBuilder(urls);
  }

  /** The same calls with futures. */
  public AsyncFlotilla async() {
    return async;
  }

  /**
   * Checks that the token is valid and that a quorum responds, for a health check. It reads a key under one of the token's
   * prefixes, so it covers only that key's group. The time limit applies to each of its two requests.
   *
   * @throws NotAppliedException if the check fails, or the token may read no key
   */
  public void ping() {
    await(async.ping());
  }

  // Keys

  /** Reads a key. The read sees every write that was acknowledged before it began. */
  public Optional<Entry> get(String key) {
    return await(async.get(key));
  }

  /** Reads a key, with a choice of what the read must see. */
  public Optional<Entry> get(String key, Consistency consistency) {
    return await(async.get(key, consistency));
  }

  /** Sets the value, and makes the key permanent. Returns when a majority of the key's nodes has it on disk. */
  public Result put(String key, byte[] value) {
    return awaitWrite(async.put(key, value));
  }

  /** Sets the value to this text in UTF-8. */
  public Result put(String key, String text) {
    return awaitWrite(async.put(key, text));
  }

  /** Appends to the value. An absent key counts as empty. */
  public Result append(String key, byte[] suffix) {
    return awaitWrite(async.append(key, suffix));
  }

  /** Adds to the decimal number in a key, and returns the sum. An absent key counts as 0. */
  public long add(String key, long by) {
    return awaitWrite(async.add(key, by));
  }

  /** Deletes a key, and returns whether it existed. */
  public boolean delete(String key) {
    return awaitWrite(async.delete(key));
  }

  /**
   * Deletes all keys with the prefix, which must not be empty, and returns their number. It deletes one page after
   * another, so it is not atomic. The time limit applies to each page.
   *
   * @throws OutcomeUnknownException if some keys may be deleted. Call again to delete the rest
   */
  public long deletePrefix(String prefix) {
    return awaitWrite(async.deletePrefix(prefix));
  }

  /** Like {@link #deletePrefix}, for the keys from {@code start} on that are before {@code end}. */
  public long deleteRange(String start, String end) {
    return awaitWrite(async.deleteRange(start, end));
  }

  /**
   * Executes an operation that may have a condition, a lease or bounds.
   *
   * @throws ConditionFailedException if the condition does not hold
   */
  public Result execute(Operation operation) {
    return operation.isWrite() ? awaitWrite(async.execute(operation)) : await(async.execute(operation));
  }

  /**
   * Applies all operations of the batch, or none.
   *
   * @throws ConditionFailedException if a condition does not hold, or a check of a batch without {@link Batch#orElse}
   */
  public BatchResult execute(Batch batch) {
    return batch.isWrite() ? awaitWrite(async.execute(batch)) : await(async.execute(batch));
  }

  /** Reads all keys with the prefix into memory, in order. Each page is read at its own moment, so this is no snapshot. */
  public List<Entry> scan(String prefix) {
    return await(async.scan(prefix));
  }

  /** Reads one page of keys. */
  public Page scan(Scan scan) {
    return await(async.scan(scan));
  }

  // Tables

  /** The table with this name, which has 1 to 64 of {@code a-z0-9_-}. Sends no request, so the table need not exist yet. */
  public Table table(String name) {
    return new Table(async.table(name));
  }

  // Registers

  /** The registers. A register and a key with the same name are different values. */
  public Registers registers() {
    return new Registers(async.registers());
  }

  // Transactions

  /**
   * Runs the function as a strictly serializable transaction over any keys. It runs again if something that it has read
   * has changed, until the time limit. So it must have no side effects. If it throws, nothing is written, and this method
   * throws the same exception.
   */
  public void transact(Consumer<Transaction> function) {
    transactAndGet(Transactions.withoutResult(function));
  }

  /** Like {@link #transact}, and returns what the function has returned in its last run. */
  public <T> T transactAndGet(Function<Transaction, T> function) {
    return Transactions.run(transport, function, () -> true);
  }

  /**
   * Like {@link #transactAndGet}, and stores the result under the key in the same transaction. If the key exists, returns
   * its value without running the function. So a program can repeat the call after a crash or an unknown outcome. The key
   * stays until the program deletes it.
   */
  public byte[] transactOnce(String key, Function<Transaction, byte[]> function) {
    return transactAndGet(Transactions.once(key, function));
  }

  // Leases and locks

  /**
   * Takes a lease that renews itself. It can bind this key, or all keys and locks that are equal to it up to the end of a
   * <code>{tag}</code>.
   *
   * @param ttl from 1 s to 1 day
   */
  public Lease lease(String key, Duration ttl) {
    return await(async.lease(key, ttl));
  }

  /**
   * Waits for a lock, in the order of arrival, for as long as it takes. The lock gets its own lease, which ends with it. So
   * two threads exclude each other, and the lock is not reentrant.
   *
   * @param ttl if this program dies, the next one gets the lock after this time: from 1 s to 1 day
   */
  public Lock lock(String name, Duration ttl) {
    return await(async.lock(name, ttl));
  }

  /** Waits for a lock. The holder is the lease and not the thread, so threads that must exclude each other need one each. */
  public Lock lock(String name, Lease lease) {
    return await(async.lock(name, lease));
  }

  /** Takes the lock with its own lease if it is free. */
  public Optional<Lock> tryLock(String name, Duration ttl) {
    return await(async.tryLock(name, ttl));
  }

  /** Like {@link #lock(String, Duration)}, but leaves the queue if the lock is still taken after {@code wait}. */
  public Optional<Lock> tryLock(String name, Duration ttl, Duration wait) {
    return await(async.tryLock(name, ttl, wait));
  }

  /** Takes the lock for the lease if it is free. */
  public Optional<Lock> tryLock(String name, Lease lease) {
    return await(async.tryLock(name, lease));
  }

  /** Waits for one of the permits. All users of the semaphore must name the same number. */
  public Lock semaphore(String name, int permits, Lease lease) {
    return await(async.semaphore(name, permits, lease));
  }

  /** Waits until the lease is the leader. Others see the value, at most 1 KiB, in {@link #holders} or a {@link Topic#lock}. */
  public Lock elect(String name, byte[] value, Lease lease) {
    return await(async.elect(name, value, lease));
  }

  /** The current holders of a lock, a semaphore or an election. */
  public List<Holder> holders(String name) {
    return await(async.holders(name));
  }

  // Watches

  /** Watches the keys with this prefix. */
  public Watch watch(String prefix, Consumer<WatchEvent> listener) {
    return await(async.watch(prefix, listener));
  }

  /** The listener receives each change that is made after this call has returned, once. It may block. */
  public Watch watch(Topic topic, Consumer<WatchEvent> listener) {
    return await(async.watch(topic, listener));
  }

  /** Continues an earlier watch of the topic after its {@link Watch#position}, or after a {@link WatchEvent#id}. */
  public Watch watch(Topic topic, String afterId, Consumer<WatchEvent> listener) {
    return await(async.watch(topic, afterId, listener));
  }

  /** Reads the keys with this prefix into memory, and keeps the copy up to date until it is closed. */
  public Followed follow(String prefix) {
    return await(async.follow(prefix));
  }

  // Near-caches

  /** Like {@link #cache(String, long)}, with 32 MiB. */
  public Cache cache(String prefix) {
    return cache(prefix, Cache.DEFAULT_MAX_BYTES);
  }

  /**
   * Opens a linearizable cache of the keys with this prefix. Close it, because it delays their writers.
   *
   * @param maxBytes about the most memory that it takes. Beyond that, the oldest entries are dropped
   * @throws NotAppliedException with {@code FORBIDDEN} if the nodes do not list the prefix in
   *     {@code flotilla.http.cached-prefixes}, or the token may not read it; with {@code INVALID} if the cluster is too old
   */
  public Cache cache(String prefix, long maxBytes) {
    return Cache.open(transport, caches, prefix, maxBytes);
  }

  /**
   * Fails the calls in progress, ends the watches, and takes the waiters out of the queues of their locks. Waits at most 5 s
   * for that and for releases in progress, and then at most 1 s for callbacks, even if the thread is interrupted.
   *
   * <p>Open leases count as lost. Their locks are not released, because their holders may still be working. They expire,
   * unless the program closes them, which is still possible after this call.
   */
  @Override
  public void close() {
    caches.close(); // Otherwise they would warn that their requests fail.
    transport.close();
    resources.closeOn(transport.tasks().callbacks()::executeAlone);
    transport.awaitUnfinished();
  }
}
