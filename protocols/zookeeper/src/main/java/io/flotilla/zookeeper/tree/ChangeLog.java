package io.flotilla.zookeeper.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The latest changes, for the gateways' feeds. They are not in the snapshot, so replicas may remember different amounts. No
 * command reads them.
 */
final class ChangeLog {
  private static final int PAGE_BYTES = 1 << 20;
  private static final long EXCESS_MILLIS = 60_000;

  private static final class Changes {
    final List<TreeChange> all = new ArrayList<>(2);
    final long timeMillis;
    long sizeBytes;

    Changes(long timeMillis) {
      this.timeMillis = timeMillis;
    }
  }

  private final long capacityBytes;
  private final NavigableMap<Long, Changes> byZxid = new TreeMap<>();
  private long sizeBytes;
  /** The latest zxid that alone exceeds the capacity. */
  private long largeZxid;
  /** All changes after this zxid are here. */
  private long forgottenUpTo;
  /** The tree's size, and its highest one in this and in the previous half of {@link #EXCESS_MILLIS}. */
  private long treeBytes;
  private long peakBytes;
  private long previousPeakBytes;
  private long period;

  ChangeLog(long capacityBytes, long zxid) {
    this.capacityBytes = capacityBytes;
    forgottenUpTo = zxid;
  }

  void noteTreeSize(long bytes, long timeMillis) {
    long current = timeMillis / (EXCESS_MILLIS / 2);
    if (current != period) {
      previousPeakBytes = current == period + 1 ? peakBytes : 0;
      peakBytes = 0;
      period = current;
    }
    treeBytes = bytes;
    peakBytes = Math.max(peakBytes, bytes);
  }

  void addAll(List<TreeChange> changes, long timeMillis) {
    for (TreeChange change : changes) {
      Changes ofZxid = byZxid.computeIfAbsent(change.zxid(), _ -> new Changes(timeMillis));
      int bytes = change.sizeBytes();
      ofZxid.all.add(change);
      ofZxid.sizeBytes += bytes;
      sizeBytes += bytes;
      if (ofZxid.sizeBytes > capacityBytes) {
        largeZxid = change.zxid();
      }
    }
    while (sizeBytes > capacityBytes && sizeBytes - excessBytes(timeMillis) > capacityBytes) {
      var oldest = byZxid.pollFirstEntry();
      forgottenUpTo = oldest.getKey();
      sizeBytes -= oldest.getValue().sizeBytes;
    }
  }

  /**
   * For a while, the changes may also fill the memory that the tree has freed, or one large zxid does not count. Otherwise the end of
   * many sessions, of a large one or of an import would cut off the gateways. A tree of a steady size frees nothing.
   */
  private long excessBytes(long timeMillis) {
    Changes large = byZxid.get(largeZxid);
    long largeBytes = large != null && timeMillis - large.timeMillis <= EXCESS_MILLIS ? large.sizeBytes : 0;
    return Math.max(largeBytes, Math.max(peakBytes, previousPeakBytes) - treeBytes);
  }

  /** The next page, or empty if the tree is not beyond the position. */
  Optional<TreeReply> after(Position position, long treeZxid) {
    if (treeZxid <= position.zxid()) {
      return Optional.empty();
    }
    return Optional.of(position.zxid() < forgottenUpTo ? new TreeReply.Forgotten(treeZxid) : page(position, treeZxid));
  }

  private TreeReply page(Position position, long treeZxid) {
    List<TreeChange> page = new ArrayList<>();
    long pageBytes = 0;
    int first = position.more();
    for (Changes changes : byZxid.tailMap(position.zxid(), false).values()) {
      for (int i = first; i < changes.all.size(); i++) {
        TreeChange change = changes.all.get(i);
        pageBytes += change.sizeBytes();
        if (pageBytes > PAGE_BYTES && !page.isEmpty()) {
          return new TreeReply.Page(page, new Position(change.zxid() - 1, i));
        }
        page.add(change);
      }
      first = 0;
    }
    return new TreeReply.Page(page, Position.after(treeZxid));
  }
}
