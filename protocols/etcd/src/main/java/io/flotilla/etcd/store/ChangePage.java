package io.flotilla.etcd.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes one page of the log, for a watcher or for a gateway's feed. */
final class ChangePage {
  /** A page turns to the index if this share of its visits has found no change in the log. */
  private static final int PROBED_SHARE = 64;

  private final ChangeReader log;
  private final Versions versions;
  private final Position swept;
  private final EtcdQuery.ReadChanges query;
  private final PageLimits limits;
  private final List<Change> changes = new ArrayList<>();
  private int visits;
  private long bytes;

  private ChangePage(KeySpace space, EtcdQuery.ReadChanges query, PageLimits limits) {
    this.log = space.log;
    this.versions = space.versions;
    this.swept = space.compaction().swept();
    this.query = query;
    this.limits = limits;
  }

  /** Empty if the store has no change at the position yet. */
  static Optional<EtcdReply> answer(KeySpace space, EtcdQuery.ReadChanges query, PageLimits limits) {
    if (query.from().isBefore(space.compaction().swept())) {
      return Optional.of(new EtcdReply.Swept(space.compaction().floor()));
    }
    if (!query.from().isBefore(space.end())) {
      return Optional.empty();
    }
    ChangePage page = new ChangePage(space, query, limits);
    Position next = page.readBefore(Position.after(Math.min(query.lastRevision(), space.revision())));
    return Optional.of(new EtcdReply.Changes(page.changes, next));
  }

  /** A watcher of a few keys finds its changes in the index. Otherwise each one that resumes would read all others' changes. */
  private Position readBefore(Position to) {
    int probes = Math.ceilDiv(limits.visits(), PROBED_SHARE);
    Position next = log.visit(query.from(), to, change -> (visits < probes || !changes.isEmpty()) && take(change));
    if (next.equals(to) || !changes.isEmpty()) {
      return next;
    }
    Optional<List<Position>> positions = log.positionsOf(query.keys(), next, to, limits.visits());
    if (positions.isEmpty()) {
      return log.visit(next, to, this::take);
    }
    for (Position position : positions.get()) {
      if (!take(log.at(position))) {
        return position;
      }
    }
    return to;
  }

  /** The previous value of a recent change may be on disk. */
  static boolean needsNoDisk(KeySpace space, EtcdQuery.ReadChanges query) {
    return !query.from().isBefore(space.end()) || (!query.wanted().previous() && space.log.isRecent(query.from()));
  }

  private boolean take(Change change) {
    if (visits++ == limits.visits()) {
      return false;
    }
    Entry entry = change.entry();
    EtcdQuery.Wanted wanted = query.wanted();
    if (!query.keys().contains(entry.key()) || !(entry.exists() ? wanted.puts() : wanted.deletions())) {
      return true;
    }
    Optional<Entry> previous =
        change.previous().filter(_ -> wanted.previous()).flatMap(replaced -> before(entry.modRevision(), replaced));
    bytes += entry.sizeBytes(wanted.values()) + previous.map(replaced -> replaced.sizeBytes(true)).orElse(0L);
    boolean fits = bytes <= limits.pageBytes();
    if (!fits && !changes.isEmpty()) {
      return false;
    }
    return changes.add(new Change(wanted.values() ? versions.withValue(entry) : entry,
        previous.filter(_ -> fits).map(versions::withValue)));
  }

  /**
   * Nested transactions can put a key and then delete it. As in etcd, the previous value is that of the earlier
   * revision. At the floor, only the log may still lead to it.
   */
  private Optional<Entry> before(long revision, Entry replaced) {
    if (replaced.modRevision() < revision) {
      return Optional.of(replaced);
    }
    return replaced.position().isBefore(swept) ? Optional.empty()
        : log.at(replaced.position()).previous().flatMap(earlier -> before(revision, earlier));
  }
}
