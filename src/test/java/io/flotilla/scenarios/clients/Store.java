package io.flotilla.scenarios.clients;

import io.flotilla.kv.Check;
import io.flotilla.kv.KvRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** What both clients can do. Outcomes are short texts, and a key with its value is {@code key=value}. */
interface Store extends AutoCloseable {
  String execute(KvRequest.Operation operation);

  String execute(KvRequest.Batch batch);

  long revisionOf(String key);

  /** Reads all pages. */
  List<String> scan(String prefix, int pageSize);

  Tenant lease(String key, Duration ttl);

  /** The values of a lock's holders. */
  List<String> holders(String lock);

  Watching watch(String prefix, Optional<String> afterId, Consumer<Event> listener);

  /** The copy lasts as long as the client. */
  Supplier<List<String>> follow(String prefix);

  /** Empty if the transaction is refused. */
  Optional<String> transact(Function<Tx, String> function);

  String transactOnce(String key, Function<Tx, String> function);

  @Override
  void close();

  /** A lease. */
  interface Tenant extends AutoCloseable {
    String id();

    boolean isValid();

    CompletionStage<Void> lost();

    void put(String key, String value);

    Wait lock(String name);

    Optional<Held> tryLock(String name);

    Wait semaphore(String name, int permits);

    Wait elect(String name, String value);

    @Override
    void close();
  }

  /** {@code original} is the client's own future. Only its cancellation reaches the client. */
  record Wait(CompletableFuture<?> original, CompletableFuture<Held> turn) {}

  record Held(long token, Runnable release) {}

  /** A delete is {@code -key}. */
  record Event(String id, List<String> changes) {}

  interface Watching extends AutoCloseable {
    @Override
    void close();
  }

  interface Tx {
    Optional<byte[]> get(String key);

    SortedMap<String, byte[]> scan(String prefix);

    void write(KvRequest.KeyWrite write);

    void require(Check check);

    String refuse();
  }
}
