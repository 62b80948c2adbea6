package io.flotilla.zookeeper.gateway;

import io.flotilla.port.budget.Holdings;
import io.flotilla.traffic.Tenant;
import io.flotilla.zookeeper.wire.Request;
import io.flotilla.zookeeper.wire.Watch;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** The watches of one connection. It is subscribed to those that it has, and to those that its request batch in progress asks for. */
final class ConnectionWatches {
  private static final Comparator<Watch> ORDER = Comparator.comparing(Watch::kind).thenComparing(Watch::path);

  private final Subscriptions subscriptions;
  private final RequestBatches owner;
  private final Supplier<Tenant> tenant;
  private final Holdings.Holding holding;
  /** A hash table would keep its largest capacity after the watches have fired. */
  private final Set<Watch> active = new TreeSet<>(ORDER);
  private Set<Watch> wanted = Set.of();
  private long weight;

  ConnectionWatches(Subscriptions subscriptions, RequestBatches owner, Supplier<Tenant> tenant) {
    this.subscriptions = subscriptions;
    this.owner = owner;
    this.tenant = tenant;
    holding = subscriptions.newHolding(owner);
  }

  /** Subscribes for a request batch. Returns false if that exceeds the node's limit. */
  boolean want(List<Watch> watches) {
    if (watches.isEmpty()) {
      return true;
    }
    wanted = new HashSet<>(watches);
    watches.forEach(watch -> addWeight(subscriptions.add(watch, owner)));
    return subscriptions.maybeMakeRoomFor(tenant.get());
  }

  void set(Watch watch) {
    active.add(watch);
  }

  /** Ends the subscriptions of the request batch that have not become watches. */
  void endRun() {
    Set<Watch> ended = wanted;
    wanted = Set.of();
    ended.forEach(this::maybeUnsubscribe);
  }

  /** Returns whether a watch of this connection matches. One-time watches end. */
  boolean fire(Notice notice) {
    boolean matches = false;
    for (Watch watch : notice.watches()) {
      matches |= watch.isOneTime() ? remove(watch) : active.contains(watch);
    }
    return matches;
  }

  boolean find(Request.FindWatches request) {
    boolean isFound = false;
    for (Watch.Kind kind : request.kinds()) {
      Watch watch = new Watch(kind, request.path());
      isFound |= request.removes() ? remove(watch) : active.contains(watch);
    }
    return isFound;
  }

  boolean isEmpty() {
    return active.isEmpty() && wanted.isEmpty();
  }

  void clear() {
    endRun();
    List.copyOf(active).forEach(this::remove);
  }

  private boolean remove(Watch watch) {
    boolean wasActive = active.remove(watch);
    maybeUnsubscribe(watch);
    return wasActive;
  }

  private void addWeight(long change) {
    weight += change;
    holding.set(tenant.get(), weight);
  }

  private void maybeUnsubscribe(Watch watch) {
    if (!active.contains(watch) && !wanted.contains(watch)) {
      addWeight(subscriptions.remove(watch, owner));
    }
  }
}
