package io.flotilla.zookeeper.gateway;

import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.zookeeper.tree.Position;
import io.flotilla.zookeeper.tree.TreeQuery;
import io.flotilla.zookeeper.tree.TreeReply;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Pulls the tree's changes in order, while the gateway has connections. They usually come from the node's own replica. The node's
 * router never goes back in time, so the position is never beyond the zxid of a read that is sent later.
 */
final class Feed {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final TreeCalls tree;
  private final Subscriptions subscriptions;
  private final Stragglers stragglers;
  /** The connections whose answers wait for the feed. */
  private final Set<RequestBatches> waiting = new LinkedHashSet<>();
  private Optional<Position> position = Optional.empty();
  private boolean isAsking;
  private boolean isCatchingUp;
  private long newestZxid;

  Feed(TreeCalls tree, Subscriptions subscriptions, LongSupplier clock) {
    this.tree = tree;
    this.subscriptions = subscriptions;
    stragglers = new Stragglers(subscriptions, clock);
  }

  /** Starts at the zxid of a handshake, unless the feed is running. */
  void start(long zxid) {
    position = position.or(() -> Optional.of(Position.after(zxid)));
  }

  void stop() {
    position = Optional.empty();
    newestZxid = 0;
  }

  void maybeAsk() {
    if (!isAsking && position.isPresent()) {
      if (subscriptions.isEmpty() && waiting.isEmpty() && lag() > 0) { // The read of a later watch sees these changes.
        position = Optional.of(Position.after(newestZxid));
      }
      Position asked = position.get();
      isAsking = true;
      ask(asked, outcome -> onOutcome(asked, outcome));
    }
  }

  /** A follower that has installed a snapshot lacks the changes before it. The leader may still have them. */
  private void ask(Position asked, Consumer<TreeOutcome> handler) {
    tree.ask(new TreeQuery.ChangesAfter(asked), Kind.LONG_UNCONFIRMED_QUERY, LIMIT, outcome -> {
      if (outcome instanceof TreeOutcome.Replied(TreeReply.Forgotten _) && !subscriptions.isEmpty()) {
        tree.ask(new TreeQuery.ChangesAfter(asked), Kind.LEADER_QUERY, LIMIT, handler);
      } else {
        handler.accept(outcome);
      }
    });
  }

  /** After a failure, or without any watches, the next tick asks again. That saves a message for each write. */
  private void onOutcome(Position asked, TreeOutcome outcome) {
    isAsking = false;
    if (outcome instanceof TreeOutcome.Replied(TreeReply reply)) {
      if (position.equals(Optional.of(asked))) {
        advance(asked, reply);
      }
      if (!subscriptions.isEmpty()) {
        maybeAsk();
      }
    }
  }

  private void advance(Position from, TreeReply reply) {
    Set<RequestBatches> concerned = new LinkedHashSet<>(waiting);
    waiting.clear();
    if (reply instanceof TreeReply.Page(var changes, var next)) {
      concerned.addAll(stragglers.publishToOthers(from, changes));
      position = Optional.of(next);
    } else if (reply instanceof TreeReply.Forgotten(long zxid)) {
      // Their clients reconnect and set their watches again, which compares them with the tree.
      subscriptions.all().forEach(batches -> batches.close(CloseReason.FEED_LOST));
      position = Optional.of(Position.after(zxid));
    }
    concerned.forEach(RequestBatches::proceed);
  }

  /** One page at a time, so that the pages of many stragglers cannot fill the heap. */
  void maybeCatchUp() {
    if (!isCatchingUp) {
      stragglers.nextToAsk().ifPresent(asked -> {
        isCatchingUp = true;
        ask(asked, outcome -> onEarlierPage(asked, outcome));
      });
    }
  }

  /** After a failure, the next tick asks again. */
  private void onEarlierPage(Position asked, TreeOutcome outcome) {
    if (outcome instanceof TreeOutcome.Replied(TreeReply.Page page) && position.isPresent()) {
      stragglers.catchUp(asked, page, position.get()).forEach(RequestBatches::proceed);
    } else if (outcome instanceof TreeOutcome.Replied(TreeReply.Forgotten _)) {
      stragglers.onForgotten(asked);
    }
    isCatchingUp = false;
    if (outcome instanceof TreeOutcome.Replied) {
      maybeCatchUp();
    }
  }

  /** The connection may have room for events again. */
  void onProgress(RequestBatches connection) {
    if (isBehind(connection) && connection.hasRoomForEvents()) {
      maybeCatchUp();
    }
  }

  boolean isBehind(RequestBatches connection) {
    return stragglers.positionOf(connection).isPresent();
  }

  boolean isStuck(RequestBatches connection, Duration limit) {
    return stragglers.isStuck(connection, limit);
  }

  void noteAnswer(long zxid) {
    newestZxid = Math.max(newestZxid, zxid);
  }

  /** Whether all changes up to the zxid have been published to the connection. If not, the connection proceeds after the next page. */
  boolean hasReached(long zxid, RequestBatches asker) {
    boolean hasReached = stragglers.positionOf(asker).orElseGet(position::orElseThrow).zxid() >= zxid;
    if (!hasReached) {
      waiting.add(asker);
    }
    maybeAsk(); // This may be the gateway's only watch, whose event would otherwise wait for a tick.
    return hasReached;
  }

  void forget(RequestBatches closed) {
    waiting.remove(closed);
    stragglers.remove(closed);
  }

  long lag() {
    return position.map(reached -> Math.max(0, newestZxid - reached.zxid())).orElse(0L);
  }
}
