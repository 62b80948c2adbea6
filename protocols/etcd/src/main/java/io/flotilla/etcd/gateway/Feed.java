package io.flotilla.etcd.gateway;

import io.flotilla.cluster.client.ClientTime;
import io.flotilla.etcd.store.Change;
import io.flotilla.etcd.store.EtcdQuery.ReadChanges;
import io.flotilla.etcd.store.EtcdQuery.Wanted;
import io.flotilla.etcd.store.EtcdReply;
import io.flotilla.etcd.store.EtcdReply.Changes;
import io.flotilla.etcd.store.EtcdReply.Swept;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Position;
import io.flotilla.etcd.wire.EtcdError;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/**
 * Follows the group's log for all watchers of a gateway, while there are any. It reads only the keys of the changes,
 * and wakes the listeners that they concern. Only committed pages move its position. So at a node that is behind or cut
 * off, it is late but never wrong.
 */
final class Feed {
  interface Listener {
    KeySpan keys();

    /**
     * One of the keys may have changed in these revisions. None has changed between the previous call and the first of
     * them.
     */
    void onChanged(long firstRevision, long lastRevision);
  }

  private final Pages pages;
  private final Self self;
  private final Pacer pacer;
  private final Set<Listener> all = new LinkedHashSet<>();
  private final Map<ByteBuffer, Set<Listener>> byKey = new HashMap<>();
  private final Set<Listener> ofRanges = new LinkedHashSet<>();
  private Set<Runnable> afterNextPage = new LinkedHashSet<>();
  private Position position = Position.startOf(1);
  private boolean isReading;

  Feed(Pages pages, Self self, Pacer pacer) {
    this.pages = pages;
    this.self = self;
    this.pacer = pacer;
  }

  /** The listeners have been told of all changes up to this revision. */
  long revision() {
    return position.revision() - 1;
  }

  /** The last revision of which the feed has passed any change. A new listener is told only of later ones for certain. */
  long begunRevision() {
    return position.number() > 0 ? position.revision() : revision();
  }

  /** {@code knownRevision} is one that the store has reached. A feed that was resting begins there. */
  void add(Listener listener, long knownRevision) {
    all.add(listener);
    KeySpan keys = listener.keys();
    (keys.isOneKey() ? byKey.computeIfAbsent(ByteBuffer.wrap(keys.start()), _ -> new LinkedHashSet<>()) : ofRanges)
        .add(listener);
    if (!isReading) {
      position = Position.after(knownRevision);
      read();
    }
  }

  void remove(Listener listener) {
    all.remove(listener);
    ofRanges.remove(listener);
    byKey.computeIfPresent(ByteBuffer.wrap(listener.keys().start()),
        (_, those) -> those.remove(listener) && those.isEmpty() ? null : those);
  }

  /**
   * Runs the action once the listeners have been told of a page: of the current one if a listener asks, and otherwise
   * of the next.
   */
  void afterNextPage(Runnable action) {
    afterNextPage.add(action);
  }

  void forget(Runnable action) {
    afterNextPage.remove(action);
  }

  private void read() {
    isReading = !all.isEmpty();
    if (isReading) {
      ReadChanges query = new ReadChanges(KeySpan.ALL, position, Long.MAX_VALUE, Wanted.KEYS);
      var _ = pages.awaitChanges(query).thenCompose(this::onPage).exceptionallyCompose(failure -> {
        EtcdError _ = self.errorOf(failure);
        return self.after(ClientTime.RETRY_PAUSE);
      }).thenRun(this::read);
    }
  }

  private CompletionStage<Void> onPage(EtcdReply reply) {
    long firstRevision = position.revision();
    position = reply instanceof Changes page ? page.next() : Position.startOf(((Swept) reply).floor());
    // If the changes are gone, any key may have been among them.
    Set<Listener> woken = reply instanceof Changes page ? concernedBy(page.changes()) : new LinkedHashSet<>(all);
    woken.forEach(listener -> listener.onChanged(firstRevision, begunRevision()));
    List<Runnable> due = List.copyOf(afterNextPage);
    afterNextPage = new LinkedHashSet<>();
    return pacer.forEach(due, 0, Runnable::run);
  }

  private Set<Listener> concernedBy(List<Change> changes) {
    NavigableSet<byte[]> keys = new TreeSet<>(Arrays::compareUnsigned);
    changes.forEach(change -> keys.add(change.entry().key()));
    Set<Listener> concerned = new LinkedHashSet<>();
    keys.forEach(key -> concerned.addAll(byKey.getOrDefault(ByteBuffer.wrap(key), Set.of())));
    for (Listener listener : ofRanges) {
      byte[] nearest = keys.ceiling(listener.keys().start());
      if (nearest != null && listener.keys().contains(nearest)) {
        concerned.add(listener);
      }
    }
    return concerned;
  }
}
