package io.flotilla.scenarios.clients;

import static io.flotilla.scenarios.clients.Texts.bytes;
import static io.flotilla.scenarios.clients.Texts.text;

import io.flotilla.client.Batch;
import io.flotilla.client.BatchResult;
import io.flotilla.client.Change;
import io.flotilla.client.ConditionFailedException;
import io.flotilla.client.Entry;
import io.flotilla.client.Flotilla;
import io.flotilla.client.Followed;
import io.flotilla.client.Holder;
import io.flotilla.client.Lease;
import io.flotilla.client.Lock;
import io.flotilla.client.NotAppliedException;
import io.flotilla.client.NotAppliedException.Reason;
import io.flotilla.client.Operation;
import io.flotilla.client.Page;
import io.flotilla.client.Result;
import io.flotilla.client.Scan;
import io.flotilla.client.Topic;
import io.flotilla.client.Transaction;
import io.flotilla.client.WatchEvent;
import io.flotilla.kv.Check;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Condition;
import io.flotilla.kv.Lifetime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** {@link Flotilla} as a {@link Store}. */
record ThinStore(Flotilla client) implements Store {
  @Override
  public String execute(KvRequest.Operation operation) {
    try {
      return describe(operation, client.execute(translate(operation)));
    } catch (NotAppliedException e) {
      return describe(e);
    }
  }

  @Override
  public String execute(KvRequest.Batch batch) {
    Batch plain = Batch.when(batch.checks().stream().map(ThinStore::translate).toList())
        .then(batch.operations().stream().map(ThinStore::translate).toList());
    try {
      BatchResult result = client.execute(batch.otherwise()
          .map(other -> plain.orElse(other.stream().map(ThinStore::translate).toArray(Operation[]::new))).orElse(plain));
      List<KvRequest.Operation> branch = result.checksHeld() ? batch.operations() : batch.otherwise().orElseThrow();
      return (result.checksHeld() ? "then " : "else ")
          + IntStream.range(0, branch.size()).mapToObj(i -> describe(branch.get(i), result.results().get(i))).toList();
    } catch (NotAppliedException e) {
      return describe(e);
    }
  }

  private static Operation translate(KvRequest.Operation operation) {
    String key = operation.key().toString();
    return switch (operation) {
      case KvRequest.Get _ -> Operation.get(key);
      case KvRequest.Put(_, var value, var condition, Lifetime.Ttl ttl) ->
          with(condition, Operation.put(key, value).withTtl(ttl.duration()));
      case KvRequest.Put put -> with(put.condition(), Operation.put(key, put.value()));
      case KvRequest.Append append -> with(append.condition(), Operation.append(key, append.suffix()));
      case KvRequest.Add add -> Operation.add(key, add.by()).withMin(add.min()).withMax(add.max());
      case KvRequest.Delete delete -> with(delete.condition(), Operation.delete(key));
    };
  }

  private static Operation with(Condition condition, Operation operation) {
    return switch (condition) {
      case Condition.Always _ -> operation;
      case Condition.Absent _ -> operation.ifAbsent();
      case Condition.VersionIs(long version) -> operation.ifVersion(version);
      case Condition.RevisionIs(long revision) -> operation.ifRevision(revision);
    };
  }

  private static io.flotilla.client.Check translate(Check check) {
    return switch (check) {
      case Check.ValueIs(var key, var value) -> io.flotilla.client.Check.value(key.toString(), value);
      case Check.LockHeld(var name, long token) -> io.flotilla.client.Check.lock(name.toString(), token);
      case Check.KeyIs _, Check.RangeIs _ -> throw new IllegalArgumentException("only transactions make " + check);
    };
  }

  private static String describe(KvRequest.Operation operation, Result result) {
    return switch (operation) {
      case KvRequest.Get _ -> result.entry().map(entry -> entry.text() + " v" + entry.version()).orElse("absent");
      case KvRequest.Put _, KvRequest.Append _ -> "v" + result.version();
      case KvRequest.Add _ -> result.number() + " v" + result.version();
      case KvRequest.Delete _ -> result.wasDeleted() ? "deleted" : "absent";
    };
  }

  private static String describe(NotAppliedException refusal) {
    if (!(refusal instanceof ConditionFailedException failed)) {
      return refusal.reason().name().toLowerCase(Locale.ROOT);
    }
    return failed.failedCheck().isPresent() ? "check " + failed.failedCheck().getAsInt() + " fails"
        : "write " + failed.failedOperation().orElse(0) + " finds " + failed.number().orElse(failed.version());
  }

  @Override
  public long revisionOf(String key) {
    return client.get(key).orElseThrow().revision();
  }

  @Override
  public List<String> scan(String prefix, int pageSize) {
    List<Entry> entries = new ArrayList<>();
    for (Optional<Scan> next = Optional.of(Scan.prefix(prefix).withLimit(pageSize)); next.isPresent();) {
      Page page = client.scan(next.get());
      entries.addAll(page.entries());
      next = page.next();
    }
    return lines(entries);
  }

  private static List<String> lines(List<Entry> entries) {
    return entries.stream().map(entry -> entry.key() + "=" + entry.text()).toList();
  }

  @Override
  public Tenant lease(String key, Duration ttl) {
    return new ThinTenant(client, client.lease(key, ttl));
  }

  @Override
  public List<String> holders(String lock) {
    return client.holders(lock).stream().map(Holder::text).toList();
  }

  @Override
  public Watching watch(String prefix, Optional<String> afterId, Consumer<Event> listener) {
    Consumer<WatchEvent> translating = event -> listener.accept(new Event(event.id(), event.changes().stream()
        .map(change -> change.kind() == Change.Kind.PUT ? change.key() + "=" + change.text() : "-" + change.key()).toList()));
    return afterId.map(id -> client.watch(Topic.prefix(prefix), id, translating))
        .orElseGet(() -> client.watch(prefix, translating))::close;
  }

  @Override
  public Supplier<List<String>> follow(String prefix) {
    Followed copy = client.follow(prefix);
    return () -> lines(copy.entries());
  }

  @Override
  public Optional<String> transact(Function<Tx, String> function) {
    try {
      return Optional.of(client.transactAndGet(tx -> function.apply(new ThinTx(tx))));
    } catch (NotAppliedException e) {
      if (e.reason() == Reason.REFUSED || e.reason() == Reason.CONDITION_FAILED) {
        return Optional.empty();
      }
      throw e;
    }
  }

  @Override
  public String transactOnce(String key, Function<Tx, String> function) {
    return text(client.transactOnce(key, tx -> bytes(function.apply(new ThinTx(tx)))));
  }

  @Override
  public void close() {
    client.close();
  }

  private record ThinTenant(Flotilla client, Lease lease) implements Tenant {
    @Override
    public String id() {
      return lease.id();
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
      client.execute(Operation.put(key, value).withLease(lease));
    }

    @Override
    public Wait lock(String name) {
      return waitFor(client.async().lock(name, lease));
    }

    @Override
    public Optional<Held> tryLock(String name) {
      return client.tryLock(name, lease).map(ThinTenant::held);
    }

    @Override
    public Wait semaphore(String name, int permits) {
      return waitFor(client.async().semaphore(name, permits, lease));
    }

    @Override
    public Wait elect(String name, String value) {
      return waitFor(client.async().elect(name, bytes(value), lease));
    }

    private static Wait waitFor(CompletableFuture<Lock> lock) {
      return new Wait(lock, lock.thenApply(ThinTenant::held));
    }

    private static Held held(Lock lock) {
      return new Held(lock.token(), lock::close);
    }

    @Override
    public void close() {
      lease.close();
    }
  }

  private record ThinTx(Transaction tx) implements Tx {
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
      tx.write(translate(write));
    }

    @Override
    public void require(Check check) {
      tx.require(translate(check));
    }

    @Override
    public String refuse() {
      return tx.refuse("no");
    }
  }
}
