package io.flotilla.kv.transaction;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.kv.Check;
import io.flotilla.kv.Contender;
import io.flotilla.kv.Decimal;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.Lifetime;
import io.flotilla.kv.ScanCursor;
import io.flotilla.kv.Sum;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/** One run of a program's transaction. Reads block, and see the transaction's own writes. Writes are only collected. Not thread-safe. */
public final class Transaction {
  /** Ends the function early. */
  private static final class Ended extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Ended() {
      super("the transaction has ended", null, false, false);
    }
  }

  private final KvClient store;
  private final Contender contender;
  private final Function<CompletionStage<KvReply>, KvReply> await;
  private final ShardMap shards;
  private final Map<Key, Optional<byte[]>> read = new HashMap<>();
  private final List<Check> unchanged = new ArrayList<>();
  private final List<Check> required = new ArrayList<>();
  private final List<KvRequest.KeyWrite> writes = new ArrayList<>();
  private Optional<KvReply> failedRead = Optional.empty();
  private Optional<String> refusal = Optional.empty();

  Transaction(KvClient store, Contender contender, Function<CompletionStage<KvReply>, KvReply> await, ShardMap shards) {
    this.store = store;
    this.contender = contender;
    this.await = await;
    this.shards = shards;
  }

  public Optional<byte[]> get(String key) {
    return getAll(List.of(key)).getFirst();
  }

  /** The values of the keys, in the same order. The keys are read at the same time, so this takes about as long as one {@link #get}. */
  public List<Optional<byte[]>> getAll(List<String> keys) {
    List<Key> wanted = keys.stream().map(Key::of).toList();
    Map<Key, CompletionStage<KvReply>> replies = new LinkedHashMap<>();
    for (Key key : wanted) {
      if (!read.containsKey(key) && !replies.containsKey(key)) {
        replies.put(key, contender.get(key));
      }
    }
    replies.forEach((key, reply) -> read.put(key, valueOf(key, awaitRead(reply))));
    return wanted.stream().map(key -> withOwnWrites(key, read.get(key))).toList();
  }

  private Optional<byte[]> valueOf(Key key, KvReply reply) {
    if (reply instanceof KvReply.Found found) {
      unchanged.add(new Check.KeyIs(key, new KvRequest.Condition.RevisionIs(found.revision())));
      return Optional.of(found.value());
    }
    unchanged.add(new Check.KeyIs(key, new KvRequest.Condition.Absent()));
    return Optional.empty();
  }

  /** All keys with this prefix, in order. The transaction also conflicts with a key that another client inserts among them. */
  public SortedMap<String, byte[]> scan(String prefix) {
    SortedMap<String, byte[]> found = new TreeMap<>(KeyRange.ORDER);
    KeyRange range = KeyRange.prefix(prefix);
    shards.shardsOf(range).forEach(shard -> scanInto(found, shards.rangeOf(shard).intersect(range).orElseThrow()));
    writes.stream().map(KvRequest.KeyWrite::key).distinct().filter(key -> range.contains(key.utf8()))
        .forEach(key -> found.compute(key.toString(), (_, stored) -> withOwnWrites(key, Optional.ofNullable(stored)).orElse(null)));
    return found;
  }

  private void scanInto(SortedMap<String, byte[]> found, KeyRange range) {
    KvReply.Scanned page = (KvReply.Scanned) awaitRead(store.execute(new KvRequest.Scan(new byte[0], border(range.start()), border(range.end()),
        KvLimits.MAX_CHECKED_RECORDS, Optional.empty(), KvRequest.Consistency.LINEARIZABLE)));
    Optional<String> next = page.cursor().flatMap(ScanCursor::nextKey).map(key -> new String(key, StandardCharsets.UTF_8));
    unchanged.add(new Check.RangeIs(new KeyRange(range.start(), next.orElse(range.end())), page.items().size(), page.revision()));
    page.items().forEach(item -> found.put(item.key().toString(), item.value()));
    next.ifPresent(start -> scanInto(found, new KeyRange(start, range.end())));
  }

  private static Optional<byte[]> border(String key) {
    return key.isEmpty() ? Optional.empty() : Optional.of(key.getBytes(StandardCharsets.UTF_8));
  }

  private KvReply awaitRead(CompletionStage<KvReply> sent) {
    KvReply reply = await.apply(sent);
    if (reply instanceof KvReply.Found || reply instanceof KvReply.NotFound || reply instanceof KvReply.Scanned) {
      return reply;
    }
    failedRead = Optional.of(reply);
    throw new Ended();
  }

  private Optional<byte[]> withOwnWrites(Key key, Optional<byte[]> stored) {
    Optional<byte[]> value = stored;
    for (KvRequest.KeyWrite write : writes.stream().filter(write -> write.key().equals(key)).toList()) {
      byte[] before = value.orElse(new byte[0]);
      value = switch (write) {
        case KvRequest.Put put -> Optional.of(put.value());
        case KvRequest.Append(_, var suffix, _) -> Optional.of(ByteBuffer.allocate(before.length + suffix.length).put(before).put(suffix).array());
        case KvRequest.Add add -> Optional.of(sumOf(add, value));
        case KvRequest.Delete _ -> Optional.empty();
      };
    }
    return value;
  }

  /** If there is no sum to read, the store would refuse the commit too. */
  private byte[] sumOf(KvRequest.Add add, Optional<byte[]> value) {
    return switch (Sum.of(add, value)) {
      case Sum.Fits(long sum) -> Decimal.format(sum);
      case Sum.OutOfBounds(long number) -> refuse(Sum.describeBound(add, number));
      case Sum.Undefined(var detail) -> refuse(detail);
    };
  }

  /** Sets the value, and makes the key permanent. */
  public void put(String key, byte[] value) {
    put(key, value, Lifetime.PERMANENT);
  }

  public void put(String key, byte[] value, Lifetime lifetime) {
    writes.add(new KvRequest.Put(Key.of(key), value, KvRequest.Condition.ALWAYS, lifetime));
  }

  public void append(String key, byte[] suffix) {
    writes.add(new KvRequest.Append(Key.of(key), suffix, KvRequest.Condition.ALWAYS));
  }

  /** Adds to the number in a key without reading it, so other writes of the key are no conflict. */
  public void add(String key, long by) {
    add(key, by, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  /** The transaction is refused if the sum would be below {@code min} or above {@code max}. */
  public void add(String key, long by, long min, long max) {
    writes.add(new KvRequest.Add(Key.of(key), by, min, max));
  }

  public void delete(String key) {
    writes.add(new KvRequest.Delete(Key.of(key), KvRequest.Condition.ALWAYS));
  }

  /** The transaction is refused unless this check holds when it commits, such as {@code HeldLock.check()}. */
  public void require(Check check) {
    required.add(check);
  }

  /** Ends the transaction without writing. This method never returns; its type lets a function say {@code return tx.refuse("…")}. */
  @SuppressWarnings("TypeParameterUnusedInFormals")
  public <T> T refuse(String reason) {
    refusal = Optional.of(reason);
    throw new Ended();
  }

  Optional<KvReply> failedRead() {
    return failedRead;
  }

  Optional<String> refusal() {
    return refusal;
  }

  /** The number of checks at the start of {@link #batch} that stand for reads. */
  int reads() {
    return unchanged.size();
  }

  /** Empty if there is nothing to commit: a single linearizable read was true at its own moment. */
  Optional<KvRequest.Batch> batch(boolean commits) {
    if (commits && !(writes.isEmpty() && required.isEmpty())) {
      return Optional.of(new KvRequest.Batch(Stream.concat(unchanged.stream(), required.stream()).toList(), List.copyOf(writes), Optional.empty()));
    }
    boolean isSingleGet = unchanged.size() <= 1 && read.size() == unchanged.size();
    return isSingleGet && !contender.isDoomed() ? Optional.empty() : Optional.of(new KvRequest.Batch(unchanged, List.of(), Optional.empty()));
  }
}
