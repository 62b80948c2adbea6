package io.flotilla.zookeeper.gateway;

import io.flotilla.net.Quota;
import io.flotilla.zookeeper.tree.TreeChange;
import io.flotilla.zookeeper.wire.Frames;
import io.flotilla.zookeeper.wire.Watch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Which connections have a watch, or are about to get it. */
final class Subscriptions {
  /**
   * A watch counts towards the limit once more for each so many bytes of its path. Otherwise long paths could fill the heap. The
   * objects of a watch take about 300 bytes and two copies of its path, so each count stands for at most 512 bytes.
   */
  private static final int PATH_BYTES_PER_WATCH = 96;
  private static final int LAST_NARROW_CHAR = 0xFF;

  private final Quota quota;
  private final Map<Watch, Set<RequestBatches>> subscribers = new LinkedHashMap<>();
  /** How many subscriptions are recursive, by the length of their paths. */
  private final Map<Integer, Integer> recursiveByLength = new HashMap<>();
  private int count;
  private long weight;

  Subscriptions(Quota quota) {
    this.quota = quota;
    var _ = quota.holdUpTo(0); // After a restart of the node, the earlier watches are gone.
  }

  void add(Watch watch, RequestBatches subscriber) {
    if (subscribers.computeIfAbsent(watch, _ -> LinkedHashSet.newLinkedHashSet(1)).add(subscriber)) {
      tally(watch, 1);
    }
  }

  void remove(Watch watch, RequestBatches subscriber) {
    Set<RequestBatches> present = subscribers.get(watch);
    if (present != null && present.remove(subscriber)) {
      tally(watch, -1);
      subscribers.remove(watch, Set.of());
    }
  }

  private void tally(Watch watch, int change) {
    int length = watch.path().length();
    count += change;
    weight += change * (1L + heapBytesOf(watch.path()) / PATH_BYTES_PER_WATCH);
    var _ = quota.holdUpTo(weight);
    if (watch.kind() == Watch.Kind.RECURSIVE) {
      recursiveByLength.merge(length, change, Integer::sum);
      recursiveByLength.remove(length, 0);
    }
  }

  private static long heapBytesOf(String path) {
    return path.chars().allMatch(character -> character <= LAST_NARROW_CHAR) ? path.length() : 2L * path.length();
  }

  /** Passes a change to each connection that it concerns, once. Returns these connections. */
  Set<RequestBatches> publish(TreeChange change) {
    List<Watch> fired = new ArrayList<>();
    Set<RequestBatches> concerned = new LinkedHashSet<>();
    for (Watch watch : Watch.firedBy(change.type(), change.path(), recursiveByLength::containsKey)) {
      Set<RequestBatches> found = subscribers.get(watch);
      if (found != null) {
        fired.add(watch);
        concerned.addAll(found);
      }
    }
    if (!concerned.isEmpty()) {
      Notice notice = new Notice(change, fired, Frames.event(change.zxid(), change.type(), change.path()));
      concerned.forEach(subscriber -> subscriber.onNotice(notice));
    }
    return concerned;
  }

  Set<RequestBatches> all() {
    Set<RequestBatches> all = new LinkedHashSet<>();
    subscribers.values().forEach(all::addAll);
    return all;
  }

  boolean isEmpty() {
    return count == 0;
  }

  boolean isOverLimit() {
    return !quota.tryHold(weight);
  }

  int count() {
    return count;
  }
}
