package io.flotilla.mapreduce.io;

import io.flotilla.kv.Check;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.row.RowFilter;
import io.flotilla.kv.row.TableNames;
import io.flotilla.kv.table.RowScan;
import io.flotilla.kv.table.Table;
import io.flotilla.kv.table.TableException;
import io.flotilla.kv.table.Tables;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.TablePlace;
import io.flotilla.mapreduce.objects.NodeObjects;
import io.flotilla.mapreduce.objects.TaskObjects;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;

/** Access to the store for tasks. The methods block. Thread-safe. */
public final class RecordStore {
  private static final int PAGE_ITEMS = 1_000;

  private final KvClient client;
  private final Tables tables;
  private final TaskObjects objects;

  /** Creates a store without objects. */
  public RecordStore(KvClient client) {
    this(client, NodeObjects.OFF);
  }

  /** Creates a store. The client should wait while a group has no leader or is overloaded, because an error fails the attempt. */
  public RecordStore(KvClient client, TaskObjects objects) {
    this.client = client;
    this.objects = objects;
    this.tables = Tables.of(client);
  }

  public record Item(String key, byte[] value) {}

  /** Returns the prefix after {@code kv:} in a job's input or output. Empty if the text is a path or a table. */
  public static Optional<String> prefixOf(String inputOrOutput) {
    return inputOrOutput.startsWith(JobSpec.STORE) ? Optional.of(inputOrOutput.substring(JobSpec.STORE.length())) : Optional.empty();
  }

  /** Returns the first key after all keys with the prefix, in UTF-8 order. Returns an empty string if there is no upper bound. */
  public static String afterPrefix(String prefix) {
    int[] codePoints = prefix.codePoints().toArray();
    for (int last = codePoints.length - 1; last >= 0; last--) {
      if (codePoints[last] < Character.MAX_CODE_POINT) {
        int next = codePoints[last] + 1;
        boolean surrogate = next >= Character.MIN_SURROGATE && next <= Character.MAX_SURROGATE;
        codePoints[last] = surrogate ? Character.MAX_SURROGATE + 1 : next;
        return new String(codePoints, 0, last + 1);
      }
    }
    return "";
  }

  /** Returns the records in the order of their keys. Fetches them page by page. The iterator may throw {@link UncheckedIOException}. */
  public Iterator<Item> scan(String firstKey, String beforeKey) {
    return new Pages(firstKey, beforeKey);
  }

  /** Whether the range contains no keys. */
  public boolean isEmpty(String firstKey, String beforeKey) throws IOException {
    return scanPage(firstKey, beforeKey, Optional.empty(), 1).items().isEmpty();
  }

  public Optional<byte[]> get(String key) throws IOException {
    return switch (await(new KvRequest.Get(Key.of(key), KvRequest.Consistency.LINEARIZABLE))) {
      case KvReply.Found found -> Optional.of(found.value());
      case KvReply.NotFound _ -> Optional.empty();
      case KvReply other -> throw refused("reading " + key, other);
    };
  }

  /** Writes the value, unless the key already has one. */
  public void putIfAbsent(String key, byte[] value) throws IOException {
    var _ = finishPut(Key.of(key), startPut(Key.of(key), value, new KvRequest.Condition.Absent()));
  }

  public void delete(String key) throws IOException {
    KvReply reply = await(new KvRequest.Delete(Key.of(key), KvRequest.Condition.ALWAYS));
    if (!(reply instanceof KvReply.Deleted)) {
      throw refused("deleting " + key, reply);
    }
  }

  /** Writes the value only if {@code guard} has the value {@code expected}. Returns whether it has. */
  boolean putWhile(String guard, byte[] expected, String key, byte[] value) throws IOException {
    return writeIf(new KvRequest.Put(Key.of(key), value, KvRequest.Condition.ALWAYS), new Check.ValueIs(Key.of(guard), expected));
  }

  /** Writes only if all checks hold. Returns whether it has. */
  boolean writeIf(KvRequest.KeyWrite write, Check... checks) throws IOException {
    KvReply reply = await(KvRequest.Batch.when(checks).then(write));
    if (!(reply instanceof KvReply.BatchApplied) && !(reply instanceof KvReply.CheckFailed)) {
      throw refused("writing " + write.key(), reply);
    }
    return reply instanceof KvReply.BatchApplied;
  }

  /** Deletes the key if its record passes the test, and does not change meanwhile. Returns whether it has. */
  boolean deleteIf(String key, Predicate<KvReply.Found> test) throws IOException {
    KvReply reply = await(new KvRequest.Get(Key.of(key), KvRequest.Consistency.LINEARIZABLE));
    if (reply instanceof KvReply.Found found && test.test(found)) {
      reply = await(new KvRequest.Delete(Key.of(key), new KvRequest.Condition.RevisionIs(found.revision())));
    }
    return switch (reply) {
      case KvReply.Deleted _ -> true;
      case KvReply.Found _, KvReply.NotFound _, KvReply.ConditionFailed _ -> false;
      case KvReply other -> throw refused("deleting " + key, other);
    };
  }

  /** Starts to write the value. If the condition fails, the reply is the record in its way. {@link #finishPut} waits for the end. */
  public CompletionStage<KvReply> startPut(Key key, byte[] value, KvRequest.Condition condition) {
    return client.execute(new KvRequest.Put(key, value, condition)).thenCompose(reply -> reply instanceof KvReply.ConditionFailed
        ? client.execute(new KvRequest.Get(key, KvRequest.Consistency.LINEARIZABLE)) : CompletableFuture.completedFuture(reply));
  }

  /** Empty if the value was written. Otherwise the record that has prevented it. */
  public Optional<KvReply.Found> finishPut(Key key, CompletionStage<KvReply> begun) throws IOException {
    return switch (get(begun)) {
      case KvReply.Written _ -> Optional.empty();
      case KvReply.Found found -> Optional.of(found);
      case KvReply other -> throw refused("writing " + key, other);
    };
  }

  public TaskObjects objects() {
    return objects;
  }

  Table table(TablePlace place) {
    return tables.table(place.table());
  }

  /** Refuses a job whose table or family does not exist. */
  void requireExisting(TablePlace place) throws JobRefusedException {
    try {
      RowFilter filter = place.column().map(TableNames::checkColumn).map(RowFilter.NEWEST::withColumns).orElse(RowFilter.NEWEST);
      get(table(place).scan(RowScan.all().withFilter(filter).withLimit(1)));
    } catch (IllegalArgumentException | IOException e) {
      throw JobRefusedException.invalid("\"%s\" cannot be used: %s".formatted(place.text(), e.getMessage()));
    }
  }

  private KvReply.Scanned scanPage(String firstKey, String beforeKey, Optional<String> cursor, int limit) throws IOException {
    Optional<byte[]> end = beforeKey.isEmpty() ? Optional.empty() : Optional.of(utf8(beforeKey));
    Optional<byte[]> start = firstKey.isEmpty() ? Optional.empty() : Optional.of(utf8(firstKey));
    KvReply reply = await(new KvRequest.Scan(new byte[0], start, end, Math.min(limit, KvLimits.MAX_SCAN_ITEMS), cursor,
        KvRequest.Consistency.LINEARIZABLE));
    if (reply instanceof KvReply.Scanned page) {
      return page;
    }
    throw refused("reading keys from \"%s\"".formatted(firstKey), reply);
  }

  private KvReply await(KvRequest request) throws IOException {
    return get(client.execute(request));
  }

  /** Waits for the result. */
  static <T> T get(CompletionStage<T> stage) throws IOException {
    try {
      return stage.toCompletableFuture().get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw (IOException) new InterruptedIOException("interrupted while waiting for the store").initCause(e);
    } catch (ExecutionException e) {
      throw new IOException(e.getCause() instanceof TableException refusal ? refusal.getMessage() : "the store failed: " + e.getCause(), e);
    }
  }

  private static IOException refused(String what, KvReply reply) {
    return new IOException("%s in the store: %s".formatted(what, reply instanceof KvReply.Conflict(var detail) ? detail : reply));
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private final class Pages implements Iterator<Item> {
    private final String firstKey;
    private final String beforeKey;
    private final List<Item> page = new ArrayList<>();
    private int at;
    private Optional<String> cursor = Optional.empty();
    private boolean last;

    Pages(String firstKey, String beforeKey) {
      this.firstKey = firstKey;
      this.beforeKey = beforeKey;
    }

    @Override
    public boolean hasNext() {
      while (at == page.size() && !last) {
        fetch();
      }
      return at < page.size();
    }

    @Override
    public Item next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      return page.get(at++);
    }

    private void fetch() {
      try {
        KvReply.Scanned scanned = scanPage(firstKey, beforeKey, cursor, PAGE_ITEMS);
        page.clear();
        at = 0;
        scanned.items().forEach(item -> page.add(new Item(item.key().toString(), item.value())));
        cursor = scanned.cursor();
        last = cursor.isEmpty();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
