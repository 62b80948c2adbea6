package io.flotilla.mapreduce.io;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.Check;
import io.flotilla.kv.Key;
import io.flotilla.kv.KeySizes;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.RangeSize;
import io.flotilla.kv.SessionStamp;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A store in memory. */
public final class MemoryStore implements KvClient, KeySizes {
  private static final int PAGE_ITEMS = 7;

  private final NavigableMap<Key, byte[]> records = new TreeMap<>();
  private final Set<Key> overwritten = new HashSet<>();
  private int requestsUntilPause = -1;
  private Runnable duringPause = () -> { };

  /** The work is done before the request with this number from now on, as if its sender had been paused. The next request has the number 0. */
  synchronized void pauseBefore(int request, Runnable work) {
    requestsUntilPause = request;
    duringPause = work;
  }

  public synchronized SortedMap<String, String> contents() {
    SortedMap<String, String> contents = new TreeMap<>();
    records.forEach((key, value) -> contents.put(key.toString(), new String(value, StandardCharsets.UTF_8)));
    return contents;
  }

  public synchronized void set(String key, String value) {
    if (records.put(Key.of(key), value.getBytes(StandardCharsets.UTF_8)) != null) {
      overwritten.add(Key.of(key));
    }
  }

  @Override
  public synchronized CompletionStage<List<Part>> measure(KeyRange range) {
    List<Key> keys = records.keySet().stream().filter(key -> range.contains(key.utf8())).toList();
    long bytes = keys.stream().mapToLong(key -> key.utf8().length + records.get(key).length).sum();
    Optional<Key> middle = keys.size() < 2 ? Optional.empty() : Optional.of(keys.get(keys.size() / 2));
    return CompletableFuture.completedFuture(List.of(new Part(range, new RangeSize(keys.size(), bytes, middle))));
  }

  @Override
  public synchronized CompletionStage<KvReply> execute(KvRequest request) {
    if (requestsUntilPause-- == 0) {
      duringPause.run();
    }
    return CompletableFuture.completedFuture(apply(request));
  }

  private KvReply apply(KvRequest request) {
    return switch (request) {
      case KvRequest.Get get -> records.containsKey(get.key())
          ? new KvReply.Found(records.get(get.key()), overwritten.contains(get.key()) ? 2 : 1, 1)
          : new KvReply.NotFound();
      case KvRequest.Put put -> put(put);
      case KvRequest.Delete delete -> new KvReply.Deleted(records.remove(delete.key()) != null, 1);
      case KvRequest.Batch batch -> batch.checks().stream().allMatch(this::holds)
          ? new KvReply.BatchApplied(true, batch.operations().stream().map(this::apply).toList()) : new KvReply.CheckFailed(0, 0, 0);
      case KvRequest.Scan scan -> scan(scan);
      default -> throw new UnsupportedOperationException(request.toString());
    };
  }

  private boolean holds(Check check) {
    return switch (check) {
      case Check.ValueIs(var key, var value) -> Arrays.equals(records.get(key), value);
      case Check.KeyIs(var key, KvRequest.Condition.Absent _) -> !records.containsKey(key);
      default -> throw new UnsupportedOperationException(check.toString());
    };
  }

  private KvReply put(KvRequest.Put put) {
    if (put.condition() instanceof KvRequest.Condition.Absent && records.containsKey(put.key())) {
      return new KvReply.ConditionFailed(1, 1, 0);
    }
    records.put(put.key(), put.value());
    return new KvReply.Written(1, 1, put.value().length);
  }

  private KvReply scan(KvRequest.Scan scan) {
    Optional<Key> start = scan.cursor().map(Key::of).or(() -> scan.start().map(Key::new));
    List<KvReply.Item> page = new ArrayList<>();
    for (Key key : start.map(from -> records.tailMap(from, true)).orElse(records).keySet()) {
      if (scan.end().isPresent() && key.compareTo(new Key(scan.end().get())) >= 0) {
        break;
      }
      if (page.size() == Math.min(PAGE_ITEMS, scan.limit())) {
        return new KvReply.Scanned(page, Optional.of(key.toString()), 1);
      }
      page.add(new KvReply.Item(key, records.get(key), 1, 1));
    }
    return new KvReply.Scanned(page, Optional.empty(), 1);
  }

  @Override
  public CompletionStage<KvReply> execute(KvRequest.Write write, SessionStamp stamp) {
    return execute(write);
  }

  @Override
  public void close() {}
}
