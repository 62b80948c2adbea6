package io.flotilla.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the connections of one port. At the limit, the oldest connection that is not in use makes room for a new one. If all are in use, the new
 * one is closed, unless it comes from a favoured machine. So idle connections can neither displace a client nor lock it out. Thread-safe.
 */
public final class ConnectionLimit {
  private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimit.class);

  /** A limit that varies. */
  @FunctionalInterface
  public interface Room {
    /** Gets the number of connections after each change. Returns how many of them may stay, or a larger number. */
    int forConnections(int open);
  }

  /** The place of one connection. */
  public final class Place {
    private final InetSocketAddress peer;
    private final Runnable close;
    private volatile long heardNanos = nanos.getAsLong();
    private volatile boolean isInUse;

    private Place(InetSocketAddress peer, Runnable close) {
      this.peer = peer;
      this.close = close;
    }

    String host() {
      return peer.getAddress().getHostAddress();
    }

    boolean isInUse() {
      return isInUse;
    }

    /** The connection has received bytes, so it is in use. */
    public void onHeard() {
      heardNanos = nanos.getAsLong();
      isInUse = true;
    }

    /** The connection only waits for its client to close it, so it is the first to make room for a new one. */
    public void onEnding() {
      markUnused(this);
    }

    /** The connection is closed. May be called more than once. */
    public void release() {
      remove(this);
    }
  }

  private final String setting;
  private final Room room;
  private final LongSupplier nanos;
  private final Predicate<InetAddress> isFavoured;
  /** Oldest first. */
  private final SequencedSet<Place> all = new LinkedHashSet<>();
  /** Oldest first. Those that have come into use meanwhile are removed only when they reach the front. */
  private final SequencedSet<Place> maybeUnused = new LinkedHashSet<>();

  /** {@code setting} names the limit in the log. */
  public ConnectionLimit(String setting, IntSupplier max, LongSupplier nanos) {
    this(setting, max, nanos, _ -> false);
  }

  public ConnectionLimit(String setting, Room room, LongSupplier nanos) {
    this(setting, room, nanos, _ -> false);
  }

  /** A connection from a favoured machine displaces the newest one from another machine, even if that is in use. */
  ConnectionLimit(String setting, IntSupplier max, LongSupplier nanos, Predicate<InetAddress> isFavoured) {
    this(setting, _ -> max.getAsInt(), nanos, isFavoured);
  }

  private ConnectionLimit(String setting, Room room, LongSupplier nanos, Predicate<InetAddress> isFavoured) {
    this.setting = setting;
    this.room = room;
    this.nanos = nanos;
    this.isFavoured = isFavoured;
  }

  public String setting() {
    return setting;
  }

  /** Counts a new connection. Above the limit, calls {@code close} of this connection or another one. It must not block. */
  public synchronized Place admit(InetSocketAddress peer, Runnable close) {
    Place place = new Place(peer, close);
    all.add(place);
    maybeUnused.add(place);
    int limit = room.forConnections(all.size());
    if (all.size() > limit) {
      LOG.warn("The limit of {} connections is reached ({}), so idle or new ones are closed", limit, setting);
      evict(victimOf(place));
    }
    return place;
  }

  private Place victimOf(Place newest) {
    while (maybeUnused.getFirst().isInUse) { // This ends at the newest, which cannot be in use yet.
      maybeUnused.removeFirst();
    }
    if (!maybeUnused.getFirst().equals(newest) || !isFavoured.test(newest.peer.getAddress())) {
      return maybeUnused.getFirst();
    }
    return all.reversed().stream().filter(place -> !isFavoured.test(place.peer.getAddress())).findFirst().orElse(newest);
  }

  /** Closes the connections that were not heard for this long. */
  public synchronized void closeSilent(Duration limit) {
    long nowNanos = nanos.getAsLong();
    all.stream().filter(place -> nowNanos - place.heardNanos >= limit.toNanos()).toList().forEach(this::evict);
  }

  private synchronized void markUnused(Place place) {
    if (all.contains(place)) {
      place.isInUse = false;
      maybeUnused.addFirst(place);
    }
  }

  private void evict(Place place) {
    remove(place);
    place.close.run();
  }

  private synchronized void remove(Place place) {
    all.remove(place);
    maybeUnused.remove(place);
    var _ = room.forConnections(all.size());
  }
}
