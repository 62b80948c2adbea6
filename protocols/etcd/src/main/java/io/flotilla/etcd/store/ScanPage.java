package io.flotilla.etcd.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes one page of a scan. */
final class ScanPage implements NewestVersions.Visitor {
  private final Versions versions;
  private final EtcdQuery.Scan scan;
  private final PageLimits limits;
  private final List<Entry> entries = new ArrayList<>();
  private int visits;
  private long bytes;
  private long keys;
  private long matching;

  private ScanPage(Versions versions, EtcdQuery.Scan scan, PageLimits limits) {
    this.versions = versions;
    this.scan = scan;
    this.limits = limits;
  }

  /** Empty if the store has not reached the scan's position. */
  static Optional<EtcdReply> answer(KeySpace space, EtcdQuery.Scan scan, PageLimits limits) {
    ScanPage page = new ScanPage(space.versions, scan, limits);
    return switch (scan.moment()) {
      case EtcdQuery.AtRevision(long revision) when revision <= 0 -> Optional.of(page.read(space, space.end()));
      case EtcdQuery.AtRevision(long revision) ->
          Execution.refusalOfRead(revision, space).<EtcdReply>map(Outcome.Refused::new)
          .or(() -> Optional.of(page.read(space, Position.after(revision))));
      case EtcdQuery.AtPosition(var at) when space.end().isBefore(at) -> Optional.empty();
      case EtcdQuery.AtPosition(var at) ->
          Optional.of(space.isReadable(at) ? page.read(space, at) : new Outcome.Refused(Outcome.Reason.COMPACTED));
    };
  }

  static boolean needsNoDisk(KeySpace space, EtcdQuery.Scan scan) {
    Position at = switch (scan.moment()) {
      case EtcdQuery.AtRevision(long revision) -> revision <= 0 ? space.end() : Position.after(revision);
      case EtcdQuery.AtPosition(var position) -> position;
    };
    return scan.keys().isOneKey() && space.versions.findsValueInMemory(scan.keys().start(), at);
  }

  private EtcdReply read(KeySpace space, Position at) {
    Optional<byte[]> next = versions.visit(scan.keys(), at, this);
    if (scan.withValues() && entries.size() == 1) { // A get is spared the work for a batch.
      entries.set(0, versions.withValue(entries.getFirst()));
    } else if (scan.withValues()) {
      versions.addValues(entries);
    }
    return new EtcdReply.Scanned(space.revision(), at, entries, keys, matching, next);
  }

  /** A count costs as much as one key. So where the page ends depends on the cache, and only the sum of the pages does not. */
  @Override
  public boolean takesCount(int count) {
    boolean onlyCounts = entries.size() >= scan.limit() && scan.countsAll() && scan.filter().equals(EtcdQuery.Filter.NONE);
    if (!onlyCounts || visits == limits.visits()) {
      return false;
    }
    visits++;
    keys += count;
    matching += count;
    return true;
  }

  @Override
  public boolean test(Entry entry) {
    boolean isAtLimit = entries.size() >= scan.limit();
    if (visits++ == limits.visits() || (isAtLimit && !scan.countsAll())) {
      return false;
    }
    boolean matches = entry.exists() && scan.filter().admits(entry);
    if (matches && !isAtLimit) {
      bytes += entry.sizeBytes(scan.withValues());
      if (bytes > limits.pageBytes() && !entries.isEmpty()) {
        return false;
      }
      entries.add(entry);
    }
    keys += entry.exists() ? 1 : 0;
    matching += matches ? 1 : 0;
    return true;
  }
}
