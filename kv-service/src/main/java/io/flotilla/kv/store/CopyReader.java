package io.flotilla.kv.store;

import io.flotilla.kv.CopyPage;
import io.flotilla.kv.CopyProgress;
import io.flotilla.kv.CopyProgress.Position;
import io.flotilla.kv.HistoryEntry;
import io.flotilla.kv.Key;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.StoredLease;
import io.flotilla.raft.machine.layers.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.Predicate;

/** Reads one page of a copy, for another group. Each of the methods {@code addX} continues with the next kind of items while the page has room. */
final class CopyReader {
  private static final int PAGE_BYTES = 256 * 1024;
  /** The numbers and the name of its kind that each item has in a message. */
  private static final int ITEM_BYTES = 32;
  private static final SessionStamp FIRST_STAMP = new SessionStamp(new UUID(Long.MIN_VALUE, Long.MIN_VALUE), 0);

  private final Store store;
  private final Sessions sessions;
  private final Span span;
  private final CopyProgress progress;
  private final List<CopyPage.Copied> items = new ArrayList<>();
  private long bytes;
  /** The first item that did not fit. */
  private Optional<Position> next = Optional.empty();

  CopyReader(Store store, Sessions sessions, Span span, CopyProgress progress) {
    this.store = store;
    this.sessions = sessions;
    this.span = span;
    this.progress = progress;
  }

  CopyPage read() {
    switch (progress.next().orElseGet(() -> new Position.AtRecord(Key.atLeast(span.start())))) {
      case Position.AtRecord(var key) -> addRecords(key);
      case Position.AtLease(var lease) -> addLeases(lease);
      case Position.AtChange from -> addChanges(from);
      case Position.AtReply(var stamp) -> addReplies(stamp);
    }
    return new CopyPage(items, store.history.droppedRevision(span), Optional.of(progress.withPage(next, bytes)));
  }

  private void addRecords(Key from) {
    if (progress.pass() == 0) {
      store.records.store().scan(span.from(from.utf8()), (key, record) -> offerRecord(new Key(key), record));
    } else {
      offerChanged(store.revisions.changedKeys().tailMap(from), key -> offerRecord(key, store.records.of(key)));
    }
    if (next.isEmpty()) {
      addLeases(Leases.firstId(span));
    }
  }

  private boolean offerRecord(Key key, Versioned record) {
    return span.contains(key.utf8()) && offer(new Position.AtRecord(key),
        new CopyPage.CopiedRecord(key, record.value(), record.version(), record.revision(), record.createdRevision(), record.lease()),
        record.leaseBytes() + key.utf8().length + record.value().length);
  }

  private void addLeases(LeaseId from) {
    if (progress.pass() == 0) {
      boolean _ = store.leases.byId().tailMap(from).keySet().stream().allMatch(this::offerLease);
    } else {
      offerChanged(store.revisions.changedLeases().tailMap(from), this::offerLease);
    }
    if (next.isEmpty()) {
      addChanges(new Position.AtChange(progress.previous().revision() + 1, 0));
    }
  }

  private boolean offerLease(LeaseId id) {
    Optional<StoredLease> lease = store.leases.find(id);
    return span.contains(id.unit().utf8())
        && offer(new Position.AtLease(id), new CopyPage.CopiedLease(id, lease), id.sizeBytes() + lease.map(StoredLease::sizeBytes).orElse(0L));
  }

  private <K> void offerChanged(SortedMap<K, Long> changed, Predicate<K> offer) {
    for (Map.Entry<K, Long> change : changed.entrySet()) {
      if (change.getValue() > progress.previous().revision() && !offer.test(change.getKey())) {
        return;
      }
    }
  }

  private void addChanges(Position.AtChange from) {
    Position.AtChange at = new Position.AtChange(0, 0);
    for (HistoryEntry entry : store.history.between(from.revision() - 1, progress.current().revision(), span::contains)) {
      at = new Position.AtChange(entry.revision(), entry.revision() == at.revision() ? at.index() + 1 : 0);
      boolean isCopied = at.revision() == from.revision() && at.index() < from.index();
      if (!isCopied && !offer(at, new CopyPage.CopiedChange(entry), entry.sizeBytes())) {
        return;
      }
    }
    addReplies(FIRST_STAMP);
  }

  private void addReplies(SessionStamp from) {
    for (Session session : sessions.usedSince(progress.previous().timeMillis(), from.sessionId())) {
      for (Map.Entry<Long, byte[]> reply : session.replies().tailMap(session.id().equals(from.sessionId()) ? from.sequence() : 0).entrySet()) {
        SessionStamp stamp = new SessionStamp(session.id(), reply.getKey());
        if (!offer(new Position.AtReply(stamp), new CopyPage.CopiedReply(stamp, session.firstOutstanding(), reply.getValue()), reply.getValue().length)) {
          return;
        }
      }
    }
  }

  /** Adds the item if it fits or is the first one. Returns whether it was added. */
  private boolean offer(Position position, CopyPage.Copied item, long sizeBytes) {
    if (!items.isEmpty() && bytes + sizeBytes > PAGE_BYTES) {
      next = Optional.of(position);
      return false;
    }
    bytes += ITEM_BYTES + sizeBytes;
    return items.add(item);
  }
}
