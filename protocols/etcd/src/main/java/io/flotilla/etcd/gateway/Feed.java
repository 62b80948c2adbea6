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
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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

  private record Revisions(long first, long last) {
    Revisions stretchedOver(Revisions other) {
      return new Revisions(Math.min(first, other.first), Math.max(last, other.last));
    }
  }

  private static final int MAX_KEYS_PER_LISTENER = 16;

  private final Pages pages;
  private final Self self;
  private final Pacer pacer;
  private final Set<Listener> all = new LinkedHashSet<>();
  private final ListenerIndex index = new ListenerIndex();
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
    index.add(listener);
    if (!isReading) {
      position = Position.after(knownRevision);
      read();
    }
  }

  void remove(Listener listener) {
    all.remove(listener);
    index.remove(listener);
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
    if (reply instanceof Changes page) {
      wakeConcerned(page.changes());
    } else { // The changes are gone, so any key may have been among them.
      List.copyOf(all).forEach(listener -> listener.onChanged(firstRevision, begunRevision()));
    }
    List<Runnable> due = List.copyOf(afterNextPage);
    afterNextPage = new LinkedHashSet<>();
    return pacer.forEach(due, 0, Runnable::run);
  }

  /** Each listener gets the revisions of its own keys. Otherwise each would read the whole page again. */
  private void wakeConcerned(List<Change> changes) {
    NavigableMap<byte[], Revisions> byKey = new TreeMap<>(Arrays::compareUnsigned);
    for (Change change : changes) {
      long revision = change.entry().modRevision();
      byKey.merge(change.entry().key(), new Revisions(revision, revision), Revisions::stretchedOver);
    }
    for (Listener listener : index.near(byKey.keySet())) {
      revisionsOf(listener.keys(), byKey, changes).ifPresent(own -> listener.onChanged(own.first, own.last));
    }
  }

  /** A span with many changed keys gets the revisions of the whole page. Otherwise many such listeners would hold the thread. */
  private static Optional<Revisions> revisionsOf(KeySpan keys, NavigableMap<byte[], Revisions> byKey, List<Change> page) {
    Revisions own = null;
    int visits = 0;
    for (Revisions ofKey : (keys.hasEnd() ? byKey.subMap(keys.start(), keys.end()) : byKey.tailMap(keys.start())).values()) {
      if (++visits > MAX_KEYS_PER_LISTENER) {
        return Optional.of(new Revisions(page.getFirst().entry().modRevision(), page.getLast().entry().modRevision()));
      }
      own = own == null ? ofKey : own.stretchedOver(ofKey);
    }
    return Optional.ofNullable(own);
  }
}
