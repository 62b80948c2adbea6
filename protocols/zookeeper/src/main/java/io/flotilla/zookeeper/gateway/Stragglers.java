package io.flotilla.zookeeper.gateway;

import io.flotilla.zookeeper.tree.Position;
import io.flotilla.zookeeper.tree.TreeChange;
import io.flotilla.zookeeper.tree.TreeReply;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The connections that had no room for an event, and have left the feed. Each keeps only its position, and gets the later changes from
 * the tree's history as its client reads. So a burst of events needs no memory here, and a slow client delays no other.
 */
final class Stragglers {
  /** {@code position} is before the first change that the connection lacks. The other two are of its last progress. */
  private record Place(Position position, long sinceNanos, long takenBytes) {}

  private final Subscriptions subscriptions;
  private final LongSupplier clock;
  private final Map<RequestBatches, Place> places = new LinkedHashMap<>();

  Stragglers(Subscriptions subscriptions, LongSupplier clock) {
    this.subscriptions = subscriptions;
    this.clock = clock;
  }

  Optional<Position> positionOf(RequestBatches connection) {
    return Optional.ofNullable(places.get(connection)).map(Place::position);
  }

  /** Whether the connection has neither got a change nor read anything for so long, and still has no room for a change. */
  boolean isStuck(RequestBatches connection, Duration limit) {
    Place place = places.computeIfPresent(connection,
        (_, last) -> connection.takenBytes() > last.takenBytes() ? placeOf(connection, last.position()) : last);
    return place != null && clock.getAsLong() - place.sinceNanos() > limit.toNanos() && !connection.hasRoomForEvents();
  }

  private Place placeOf(RequestBatches connection, Position position) {
    return new Place(position, clock.getAsLong(), connection.takenBytes());
  }

  /** The earliest position of a connection that has room. Its pages also serve those that it reaches. */
  Optional<Position> nextToAsk() {
    return places.isEmpty() ? Optional.empty() : withRoom().map(connection -> places.get(connection).position()).min(Position::compareTo);
  }

  private Stream<RequestBatches> withRoom() {
    return places.keySet().stream().filter(RequestBatches::hasRoomForEvents);
  }

  /** Publishes a page of the feed to all other connections. Returns those that have got a change. */
  Set<RequestBatches> publishToOthers(Position from, List<TreeChange> changes) {
    return publish(from, changes, (connection, at) -> !places.containsKey(connection) && maybeTake(connection, at));
  }

  /** Publishes an earlier page again, as far as the feed has come. Returns the connections that have advanced. */
  Set<RequestBatches> catchUp(Position from, TreeReply.Page page, Position feed) {
    Position end = page.next().isBefore(feed) ? page.next() : feed;
    Set<RequestBatches> readers = withRoom().filter(connection -> !isBefore(connection, from) && isBefore(connection, end))
        .collect(Collectors.toCollection(LinkedHashSet::new));
    Set<RequestBatches> full = new HashSet<>();
    publish(from, page.changes(), (connection, at) -> {
      boolean lacks = readers.contains(connection) && at.isBefore(end) && !at.isBefore(places.get(connection).position());
      if (lacks && !full.contains(connection) && !maybeTake(connection, at)) {
        full.add(connection);
      }
      return lacks && !full.contains(connection);
    });
    for (RequestBatches reader : readers) {
      if (!full.contains(reader)) {
        places.compute(reader, (_, _) -> end.equals(feed) ? null : placeOf(reader, end));
      }
    }
    return readers;
  }

  private Set<RequestBatches> publish(Position from, List<TreeChange> changes, BiPredicate<RequestBatches, Position> takes) {
    Set<RequestBatches> concerned = new LinkedHashSet<>();
    Position next = from;
    for (TreeChange change : changes) {
      Position at = next.before(change);
      concerned.addAll(subscriptions.publish(change, connection -> takes.test(connection, at)));
      next = at.plusOne();
    }
    return concerned;
  }

  private boolean maybeTake(RequestBatches connection, Position at) {
    boolean hasRoom = connection.maybeMakeRoomForEvent();
    if (!hasRoom) {
      places.put(connection, placeOf(connection, at));
    }
    return hasRoom;
  }

  private boolean isBefore(RequestBatches connection, Position position) {
    return places.get(connection).position().isBefore(position);
  }

  /** The tree no longer has the changes after this position. */
  void onForgotten(Position position) {
    List<RequestBatches> lost = places.keySet().stream().filter(connection -> !position.isBefore(places.get(connection).position())).toList();
    lost.forEach(connection -> connection.close(CloseReason.SLOW_READER));
  }

  void remove(RequestBatches closed) {
    places.remove(closed);
  }
}
