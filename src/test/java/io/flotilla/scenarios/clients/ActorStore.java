package io.flotilla.scenarios.clients;

import static io.flotilla.scenarios.clients.Texts.bytes;
import static io.flotilla.scenarios.clients.Texts.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.kv.Change;
import io.flotilla.kv.Check;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.Topic;
import io.flotilla.kv.WatchId;
import io.flotilla.kv.coordination.CoordinationClient;
import io.flotilla.kv.coordination.Followed;
import io.flotilla.kv.coordination.HeldLock;
import io.flotilla.kv.coordination.Lease;
import io.flotilla.kv.transaction.Outcome;
import io.flotilla.kv.transaction.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** {@link CoordinationClient} as a {@link Store}. */
record ActorStore(CoordinationClient client) implements Store {
  @Override
  public String execute(KvRequest.Operation operation) {
    return describe(ask(operation));
  }

  @Override
  public String execute(KvRequest.Batch batch) {
    return describe(ask(batch));
  }

  private KvReply ask(KvRequest request) {
    return client.execute(request).toCompletableFuture().join();
  }

  private static String describe(KvReply reply) {
    return switch (reply) {
      case KvReply.Found found -> text(found.value()) + " v" + found.version();
      case KvReply.NotFound _ -> "absent";
      case KvReply.Written written -> "v" + written.version();
      case KvReply.Deleted deleted -> deleted.deleted() ? "deleted" : "absent";
      case KvReply.BatchApplied(boolean held, var replies) ->
          (held ? "then " : "else ") + replies.stream().map(ActorStore::describe).toList();
      case KvReply.ConditionFailed failed -> "write " + failed.failedWrite() + " finds " + failed.version();
      case KvReply.CheckFailed failed -> "check " + failed.index() + " fails";
      case KvReply.Conflict _ -> "conflict";
      case KvReply.Invalid _, KvReply.TooLarge _ -> "invalid";
      case KvReply other -> other.toString();
    };
  }

  @Override
  public long revisionOf(String key) {
    return ((KvReply.Found) client.get(key).toCompletableFuture().join()).revision();
  }

  @Override
  public List<String> scan(String prefix, int pageSize) {
    KvRequest.Scan first = new KvRequest.Scan(bytes(prefix), Optional.empty(), Optional.empty(), pageSize, Optional.empty(),
        KvRequest.Consistency.LINEARIZABLE);
    List<KvReply.Item> items = new ArrayList<>();
    for (Optional<KvRequest.Scan> next = Optional.of(first); next.isPresent();) {
      KvReply.Scanned page = (KvReply.Scanned) ask(next.get());
      items.addAll(page.items());
      next = page.cursor().map(first::from);
    }
    return lines(items);
  }

  private static List<String> lines(List<KvReply.Item> items) {
    return items.stream().map(item -> item.key() + "=" + text(item.value())).toList();
  }

  @Override
  public Tenant lease(String key, Duration ttl) {
    return new ActorTenant(this, client.lease(key, ttl).join());
  }

  @Override
  public List<String> holders(String lock) {
    return ((KvReply.LockState) ask(new KvRequest.GetLock(Key.of(lock)))).places().stream()
        .filter(place -> place.token() > 0).map(place -> text(place.value())).toList();
  }

  @Override
  public Watching watch(String prefix, Optional<String> afterId, Consumer<Event> listener) {
    Topic topic = Topic.prefix(prefix);
    return client.watch(topic, afterId.map(id -> WatchId.parse(topic, id).orElseThrow()), event ->
        listener.accept(new Event(event.id().text(), event.changes().stream().map(ActorStore::line).toList()))).join()::close;
  }

  private static String line(Change change) {
    return change instanceof Change.Put put ? put.key() + "=" + text(put.value()) : "-" + change.key();
  }

  @Override
  public Supplier<List<String>> follow(String prefix) {
    Followed copy = client.follow(prefix).join();
    return () -> lines(copy.items());
  }

  @Override
  public Optional<String> transact(Function<Tx, String> function) {
    return resultOf(client.transact(tx -> function.apply(new ActorTx(tx))));
  }

  @Override
  public String transactOnce(String key, Function<Tx, String> function) {
    return text(resultOf(client.transactOnce(key, tx -> bytes(function.apply(new ActorTx(tx))))).orElseThrow());
  }

  private static <T> Optional<T> resultOf(Outcome<T> outcome) {
    return switch (outcome) {
      case Outcome.Committed<T>(T result) -> Optional.of(result);
      case Outcome.Refused<T> _ -> Optional.empty();
      case Outcome.Unavailable<T> _, Outcome.OutcomeUnknown<T> _ -> throw new AssertionError(outcome);
    };
  }

  @Override
  public void close() {
    client.close();
  }

  private record ActorTenant(ActorStore store, Lease lease) implements Tenant {
    @Override
    public String id() {
      return lease.id().toString();
    }

    @Override
    public boolean isValid() {
      return lease.isValid();
    }

    @Override
    public CompletionStage<Void> lost() {
      return lease.lost();
    }

    @Override
    public void put(String key, String value) {
      assertThat(store.ask(new KvRequest.Put(Key.of(key), bytes(value), KvRequest.Condition.ALWAYS, lease.lifetime())))
          .isInstanceOf(KvReply.Written.class);
    }

    @Override
    public Wait lock(String name) {
      return waitFor(store.client.lock(name, lease));
    }

    @Override
    public Optional<Held> tryLock(String name) {
      return store.client.tryLock(name, lease).join().map(ActorTenant::held);
    }

    @Override
    public Wait semaphore(String name, int permits) {
      return waitFor(store.client.semaphore(name, permits, lease));
    }

    @Override
    public Wait elect(String name, String value) {
      return waitFor(store.client.elect(name, bytes(value), lease));
    }

    private static Wait waitFor(CompletableFuture<HeldLock> lock) {
      return new Wait(lock, lock.thenApply(ActorTenant::held));
    }

    private static Held held(HeldLock lock) {
      return new Held(lock.token(), lock::close);
    }

    @Override
    public void close() {
      lease.close();
    }
  }

  private record ActorTx(Transaction tx) implements Tx {
    @Override
    public Optional<byte[]> get(String key) {
      return tx.get(key);
    }

    @Override
    public SortedMap<String, byte[]> scan(String prefix) {
      return tx.scan(prefix);
    }

    @Override
    public void write(KvRequest.KeyWrite write) {
      String key = write.key().toString();
      switch (write) {
        case KvRequest.Put put -> tx.put(key, put.value());
        case KvRequest.Append append -> tx.append(key, append.suffix());
        case KvRequest.Add add -> tx.add(key, add.by(), add.min(), add.max());
        case KvRequest.Delete _ -> tx.delete(key);
      }
    }

    @Override
    public void require(Check check) {
      tx.require(check);
    }

    @Override
    public String refuse() {
      return tx.refuse("no");
    }
  }
}
