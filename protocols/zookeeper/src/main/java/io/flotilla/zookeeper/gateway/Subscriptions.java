package io.flotilla.zookeeper.gateway;

import io.flotilla.net.Allowance;
import io.flotilla.port.budget.Holdings;
import io.flotilla.traffic.Tenant;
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
import java.util.function.Predicate;

/** Which connections have a watch, or are about to get it. */
final class Subscriptions {
  /**
   * A watch counts towards the limit once more for each so many bytes of its path. Otherwise long paths could fill the heap. The
   * objects of a watch take about 300 bytes and two copies of its path, so each count stands for at most 512 bytes.
   */
  private static final int PATH_BYTES_PER_WATCH = 96;
  private static final int LAST_NARROW_CHAR = 0xFF;

  private final Allowance allowance;
  private final Holdings holdings = new Holdings("flotilla.zookeeper.max-watches");
  private final Map<Watch, Set<RequestBatches>> subscribers = new LinkedHashMap<>();
  /** How many subscriptions are recursive, by the length of their paths. */
  private final Map<Integer, Integer> recursiveByLength = new HashMap<>();
  private int count;
  private long weight;

  Subscriptions(Allowance allowance) {
    this.allowance = allowance;
    var _ = allowance.holdUpTo(0); // After a restart of the node, the earlier watches are gone.
  }

  /** A client cannot be notified that one watch has ended, so a displaced subscriber loses its connection. */
  Holdings.Holding newHolding(RequestBatches subscriber) {
    return holdings.newHolding(() -> true, () -> subscriber.close(CloseReason.TOO_MANY_WATCHES));
  }

  /** Returns the change of the weight, as {@link #remove} does. */
  long add(Watch watch, RequestBatches subscriber) {
    return subscribers.computeIfAbsent(watch, _ -> LinkedHashSet.newLinkedHashSet(1)).add(subscriber) ? tally(watch, 1) : 0;
  }

  long remove(Watch watch, RequestBatches subscriber) {
    Set<RequestBatches> present = subscribers.get(watch);
    if (present != null && present.remove(subscriber)) {
      subscribers.remove(watch, Set.of());
      return tally(watch, -1);
    }
    return 0;
  }

  private long tally(Watch watch, int change) {
    int length = watch.path().length();
    count += change;
    long addedWeight = change * (1L + heapBytesOf(watch.path()) / PATH_BYTES_PER_WATCH);
    weight += addedWeight;
    var _ = allowance.holdUpTo(weight);
    if (watch.kind() == Watch.Kind.RECURSIVE) {
      recursiveByLength.merge(length, change, Integer::sum);
      recursiveByLength.remove(length, 0);
    }
    return addedWeight;
  }

  private static long heapBytesOf(String path) {
    return path.chars().allMatch(character -> character <= LAST_NARROW_CHAR) ? path.length() : 2L * path.length();
  }

  /** Passes a change to each connection that it concerns and that takes it, once. Returns these connections. */
  Set<RequestBatches> publish(TreeChange change, Predicate<RequestBatches> takes) {
    List<Watch> fired = new ArrayList<>();
    Set<RequestBatches> concerned = new LinkedHashSet<>();
    for (Watch watch : Watch.firedBy(change.type(), change.path(), recursiveByLength::containsKey)) {
      Set<RequestBatches> found = subscribers.get(watch);
      if (found != null) {
        fired.add(watch);
        concerned.addAll(found);
      }
    }
    concerned.removeIf(takes.negate());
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

  /** Whether the watches that a user has just added fit the limit, if necessary in the places of a larger holder. */
  boolean maybeMakeRoomFor(Tenant tenant) {
    while (!allowance.tryHold(weight)) {
      if (!holdings.maybeDisplaceFor(tenant, 0)) {
        return false;
      }
    }
    return true;
  }

  int count() {
    return count;
  }
}
