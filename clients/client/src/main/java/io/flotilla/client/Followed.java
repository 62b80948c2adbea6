package io.flotilla.client;

import io.flotilla.client.NotAppliedException.Reason;
import io.flotilla.client.internal.Text;
import io.flotilla.client.internal.Transport;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A live copy of the keys with a prefix. It may lag behind the store, and never delays a writer. If the store's history is
 * lost, it reads the keys again, and shows the old copy in the meantime. Thread-safe.
 */
public final class Followed implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.flotilla.client");
  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

  /** The result of one scan, with the events since then. */
  private static final class Copy {
    private final SortedMap<String, Entry> entries = new TreeMap<>(Keys.ORDER);
    /** The revision of each page of the scan, by its first possible key. */
    private final NavigableMap<String, Long> revisions = new TreeMap<>(Keys.ORDER);

    Copy(List<Page> pages) {
      for (Page page : pages) {
        revisions.put(revisions.isEmpty() ? "" : page.coverage().start(), page.coverage().revision());
        page.entries().forEach(entry -> entries.put(entry.key(), entry));
      }
    }

    /** Ignores changes that the scan has already seen. Otherwise the copy would go back in time for a moment. */
    synchronized void apply(WatchEvent event) {
      for (Change change : event.changes()) {
        Entry known = entries.get(change.key());
        long seenRevision = Math.max(revisions.floorEntry(change.key()).getValue(), known == null ? 0 : known.revision());
        if (event.revision() > seenRevision) {
          entries.compute(change.key(), (key, old) ->
              change.kind() == Change.Kind.PUT ? new Entry(key, change.value(), change.version(), event.revision()) : null);
        }
      }
    }

    synchronized Optional<Entry> get(String key) {
      return Optional.ofNullable(entries.get(key));
    }

    synchronized List<Entry> entries() {
      return List.copyOf(entries.values());
    }
  }

  private final Transport transport;
  private final String prefix;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final Resources watches = new Resources();
  private volatile Copy copy = new Copy(List.of());

  private Followed(Transport transport, String prefix) {
    this.transport = transport;
    this.prefix = prefix;
  }

  static CompletableFuture<Followed> start(Transport transport, Resources owner, String prefix) {
    Followed followed = new Followed(transport, prefix);
    CompletableFuture<Followed> result = new CompletableFuture<>();
    Futures.whenEnded(followed.load(), (_, failure) -> {
      owner.add(followed::close, followed.ended);
      if (failure != null) {
        result.completeExceptionally(failure);
      }
      if (!result.complete(followed)) {
        followed.close();
      }
    });
    return result;
  }

  /** The key as the copy has it now. A key outside the prefix is absent. */
  public Optional<Entry> get(String key) {
    return copy.get(key);
  }

  /** All keys in order. The list does not change. Just after a scan of several pages, it may show half a batch. */
  public List<Entry> entries() {
    return copy.entries();
  }

  /** Completes when the copy or the client is closed. Fails if the permission is lost. The copy no longer changes then. */
  public CompletionStage<Void> ended() {
    return ended.minimalCompletionStage();
  }

  /** Stops following the keys. */
  @Override
  public void close() {
    ended.complete(null);
    watches.close();
  }

  /** Takes the id before the scan. Otherwise a change between the two could be missed. */
  private CompletableFuture<Void> load() {
    Topic topic = Topic.prefix(prefix);
    return Watch.currentId(transport, topic).thenCompose(id ->
        Pages.readAll(transport, Scan.prefix(prefix).checkable()).thenAccept(pages -> {
          Copy fresh = new Copy(pages);
          copy = fresh;
          reloadIfFails(Watch.startAfter(transport, watches, topic, id, fresh::apply).ended());
        }));
  }

  private void reloadIfFails(CompletionStage<Void> step) {
    Futures.whenEnded(step, (_, failure) -> {
      if (failure == null || ended.isDone()) {
        return;
      }
      if (Failures.isPassing(failure) || Failures.is(failure, Reason.HISTORY_LOST)) {
        transport.tasks().after(RETRY_PAUSE.toNanos(), () -> reloadIfFails(load()));
      } else if (!transport.isClosed()) { // The client's close ends this too, without a failure.
        LOG.log(System.Logger.Level.WARNING,
            Text.printable("The copy of the prefix '" + prefix + "' no longer changes: " + failure.getMessage()));
        ended.completeExceptionally(failure);
      }
    });
  }
}
