package io.flotilla.http;

import io.flotilla.kv.Check;
import io.flotilla.kv.Decimal;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvAnswer;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Condition;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.RangeDeleted;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.Sum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** A fake in-memory store. It records the requests and returns the replies that the test sets. */
final class FakeStore implements KvClient {
  private record Entry(byte[] value, long version, long revision) {}

  private final Map<Key, Entry> entries = new ConcurrentSkipListMap<>();
  private final AtomicLong revisions = new AtomicLong();
  private final List<KvRequest> requests = new CopyOnWriteArrayList<>();
  private final List<SessionStamp> stamps = new CopyOnWriteArrayList<>();
  private final Map<Key, CompletableFuture<KvReply>> pendingKeys = new ConcurrentSkipListMap<>();
  private final Semaphore arrived = new Semaphore(0);
  private volatile Optional<KvReply> scripted = Optional.empty();
  private volatile Optional<CompletableFuture<KvReply>> pending = Optional.empty();
  private volatile Optional<Function<KvRequest.Write, KvReply>> session = Optional.empty();

  /** From now on, this function answers the writes with a stamp. */
  void answerStampedWith(Function<KvRequest.Write, KvReply> replies) {
    session = Optional.of(replies);
  }

  /** From now on, every request gets this reply. */
  void answerWith(KvReply reply) {
    scripted = Optional.of(reply);
  }

  /** From now on, every request waits for this reply. */
  void answerWhenDone(CompletableFuture<KvReply> reply) {
    pending = Optional.of(reply);
  }

  /** From now on, every operation on this key waits for this reply. */
  void answerKeyWhenDone(String key, CompletableFuture<KvReply> reply) {
    pendingKeys.put(Key.of(key), reply);
  }

  void reset() {
    pendingKeys.clear();
    entries.clear();
    requests.clear();
    arrived.drainPermits();
    stamps.clear();
    revisions.set(0);
    scripted = Optional.empty();
    pending = Optional.empty();
    session = Optional.empty();
  }

  /** Waits for a request. False if none arrives in time. */
  boolean awaitRequest() throws InterruptedException {
    return arrived.tryAcquire(60, TimeUnit.SECONDS);
  }

  List<KvRequest> requests() {
    return requests;
  }

  List<SessionStamp> stamps() {
    return stamps;
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest request) {
    requests.add(request);
    arrived.release();
    if (request instanceof KvRequest.Operation operation && pendingKeys.containsKey(operation.key())) {
      return pendingKeys.get(operation.key());
    }
    return pending.isPresent() ? pending.get()
        : CompletableFuture.completedFuture(scripted.isPresent() ? scripted.get() : apply(request));
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest.Write write, SessionStamp stamp) {
    stamps.add(stamp);
    return session.isPresent() ? CompletableFuture.completedFuture(session.get().apply(write)) : execute(write);
  }

  @Override
  public CompletionStage<KvAnswer> ask(KvRequest request) {
    return execute(request).thenApply(reply ->
        request instanceof KvRequest.DeleteRange deletion && scripted.isEmpty() ? delete(deletion) : reply);
  }

  @Override
  public CompletionStage<KvAnswer> ask(KvRequest.Write write, SessionStamp stamp) {
    stamps.add(stamp);
    return ask(write);
  }

  private synchronized KvAnswer delete(KvRequest.DeleteRange deletion) {
    List<Key> keys = entries.keySet().stream().filter(key -> deletion.range().contains(key.utf8())).toList();
    int deleted = Math.min(keys.size(), deletion.limit());
    keys.subList(0, deleted).forEach(entries::remove);
    return new RangeDeleted(deleted, Optional.of(deletion.range()).filter(_ -> deleted < keys.size()), revisions.incrementAndGet());
  }

  @Override
  public void close() {
    entries.clear();
  }

  private synchronized KvReply apply(KvRequest request) {
    return switch (request) {
      case KvRequest.Put put -> holds(put) ? write(put.key(), put.value()) : failed(put.key());
      case KvRequest.Append append -> holds(append)
          ? write(append.key(), joined(entries.get(append.key()), append.suffix())) : failed(append.key());
      case KvRequest.Add add -> add(add);
      case KvRequest.Delete delete -> holds(delete)
          ? new KvReply.Deleted(entries.remove(delete.key()) != null, revisions.incrementAndGet()) : failed(delete.key());
      case KvRequest.Batch batch -> applyBranch(batch);
      case KvRequest.Get get -> {
        Entry entry = entries.get(get.key());
        yield entry == null ? new KvReply.NotFound() : new KvReply.Found(entry.value, entry.version, entry.revision);
      }
      case KvRequest.Scan scan -> scan(scan);
      case KvRequest.ReverseScan(var scan, _) -> scan(scan);
      case KvRequest.GetRevision get -> new KvReply.AtRevision(get.range(), revisions.get());
      case KvRequest.Grant grant -> new KvReply.Granted(new LeaseId(grant.key().unit(), 1, ""), Duration.ofSeconds(1));
      case KvRequest.GetLock get -> new KvReply.LockState(get.key(), 0, List.of());
      case KvRequest.ScanLocks _ -> new KvReply.LocksScanned(List.of(), Optional.empty());
      case KvRequest.ListKeys _ -> new KvReply.Listed(List.of(), Optional.empty());
      default -> new KvReply.NoLease();
    };
  }

  private KvReply add(KvRequest.Add add) {
    Optional<Entry> entry = Optional.ofNullable(entries.get(add.key()));
    return switch (Sum.of(add, entry.map(found -> found.value))) {
      case Sum.Fits(long sum) -> {
        write(add.key(), Decimal.format(sum));
        yield apply(new KvRequest.Get(add.key(), KvRequest.Consistency.LINEARIZABLE));
      }
      case Sum.OutOfBounds(long number) -> new KvReply.ConditionFailed(number, entry.map(found -> found.revision).orElse(0L), 0);
      case Sum.Undefined(var detail) -> new KvReply.Conflict(detail);
    };
  }

  /** Only checks of a key's condition can fail, and they count only if the batch has two branches. */
  private KvReply applyBranch(KvRequest.Batch batch) {
    boolean checksHold = batch.otherwise().isEmpty() || batch.checks().stream()
        .allMatch(check -> !(check instanceof Check.KeyIs(var key, var condition)) || holds(new KvRequest.Delete(key, condition)));
    List<KvReply> replies = (checksHold ? batch.operations() : batch.otherwise().get()).stream().map(this::apply).toList();
    return replies.stream().filter(KvReply.ConditionFailed.class::isInstance).findFirst().orElse(new KvReply.BatchApplied(checksHold, replies));
  }

  private KvReply scan(KvRequest.Scan scan) {
    List<KvReply.Item> items = new ArrayList<>();
    entries.forEach((key, entry) -> {
      if (items.size() < scan.limit()) {
        items.add(new KvReply.Item(key, entry.value, entry.version, entry.revision));
      }
    });
    return new KvReply.Scanned(items, items.size() < entries.size() ? Optional.of("more") : Optional.empty(), revisions.get());
  }

  private boolean holds(KvRequest.KeyWrite write) {
    Entry entry = entries.get(write.key());
    return switch (write.condition()) {
      case Condition.Always _ -> true;
      case Condition.Absent _ -> entry == null;
      case Condition.VersionIs(var version) -> version == (entry == null ? 0 : entry.version);
      case Condition.RevisionIs(var revision) -> entry != null && revision == entry.revision;
    };
  }

  private KvReply failed(Key key) {
    Entry entry = entries.get(key);
    return entry == null ? new KvReply.ConditionFailed(0, 0, 0) : new KvReply.ConditionFailed(entry.version, entry.revision, 0);
  }

  private KvReply write(Key key, byte[] value) {
    Entry before = entries.get(key);
    Entry entry = new Entry(value, before == null ? 1 : before.version + 1, revisions.incrementAndGet());
    entries.put(key, entry);
    return new KvReply.Written(entry.version, entry.revision, value.length);
  }

  private static byte[] joined(Entry before, byte[] suffix) {
    byte[] start = before == null ? new byte[0] : before.value;
    byte[] whole = java.util.Arrays.copyOf(start, start.length + suffix.length);
    System.arraycopy(suffix, 0, whole, start.length, suffix.length);
    return whole;
  }
}
