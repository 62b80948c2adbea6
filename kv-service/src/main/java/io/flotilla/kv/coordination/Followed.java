package io.flotilla.kv.coordination;

import io.flotilla.cluster.client.ClientTime;
import io.flotilla.kv.Change;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.Topic;
import io.flotilla.kv.watch.WatchEvent;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A live copy of the keys with a prefix. It takes an id, scans the keys, and then applies the events after the id. If the history is lost, it
 * starts again, and shows the old copy meanwhile. Thread-safe.
 */
public final class Followed implements AutoCloseable {
  /** The result of one scan, with the events since then. */
  private static final class Copy {
    private final SortedMap<Key, KvReply.Item> items = new TreeMap<>();
    /** The revision of each page of the scan, by its first possible key. */
    private final NavigableMap<byte[], Long> pages = new TreeMap<>(Arrays::compareUnsigned);

    /** Ignores changes that the scan has already seen. Otherwise the copy would go back in time for a moment. */
    synchronized void apply(WatchEvent event) {
      for (Change change : event.changes()) {
        KvReply.Item known = items.get(change.key());
        if (event.revision() > pages.floorEntry(change.key().utf8()).getValue() && (known == null || event.revision() > known.revision())) {
          items.compute(change.key(),
              (key, _) -> change instanceof Change.Put put ? new KvReply.Item(key, put.value(), put.version(), event.revision()) : null);
        }
      }
    }

    synchronized Optional<byte[]> get(Key key) {
      return Optional.ofNullable(items.get(key)).map(KvReply.Item::value);
    }

    synchronized List<KvReply.Item> items() {
      return List.copyOf(items.values());
    }
  }

  private final CoordinationClient client;
  private final ClientTime time;
  private final String prefix;
  private volatile Copy copy = new Copy();
  private volatile Optional<Watch> watch = Optional.empty();
  private volatile boolean isClosed;

  Followed(CoordinationClient client, ClientTime time, String prefix) {
    this.client = client;
    this.time = time;
    this.prefix = prefix;
  }

  public Optional<byte[]> get(String key) {
    return copy.get(Key.of(key));
  }

  /** All records in the order of their keys. The list does not change. Just after a scan of several pages, it may show half a batch. */
  public List<KvReply.Item> items() {
    return copy.items();
  }

  @Override
  public void close() {
    isClosed = true;
    watch.ifPresent(Watch::close);
  }

  CompletionStage<Void> load() {
    Copy fresh = new Copy();
    Topic topic = Topic.prefix(prefix);
    KvRequest.Scan scan = new KvRequest.Scan(prefix.getBytes(StandardCharsets.UTF_8), Optional.empty(), Optional.empty(), KvLimits.MAX_SCAN_ITEMS,
        Optional.empty(), KvRequest.Consistency.LINEARIZABLE);
    return client.watches().current(topic, Optional.empty()).thenApply(Watch::pageOf)
        .thenCompose(start -> scanInto(fresh, scan).thenRun(() -> onLoaded(fresh, client.startWatch(topic, start.next(), fresh::apply))));
  }

  private CompletionStage<Void> scanInto(Copy fresh, KvRequest.Scan scan) {
    return client.execute(scan).thenCompose(reply -> {
      if (!(reply instanceof KvReply.Scanned(var items, var cursor, var revision))) {
        throw new CoordinationException("cannot scan '%s'".formatted(prefix), reply);
      }
      fresh.pages.put(scan.firstKey(), revision);
      items.forEach(item -> fresh.items.put(item.key(), item));
      return cursor.isPresent() ? scanInto(fresh, scan.from(cursor.get())) : CompletableFuture.completedFuture(null);
    });
  }

  private void onLoaded(Copy fresh, Watch started) {
    copy = fresh;
    watch = Optional.of(started);
    if (isClosed) {
      started.close();
    }
    reloadIfFails(started.ended());
  }

  private void reloadIfFails(CompletionStage<Void> step) {
    step.whenComplete((_, failure) -> {
      if (failure != null && !isClosed) {
        reloadIfFails(time.after(ClientTime.RETRY_PAUSE).thenCompose(_ -> load()));
      }
    });
  }
}
