package io.flotilla.simulation.scenario.zookeeper;

import static io.flotilla.simulation.law.LawBroken.require;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Checks the frames of one socket. Their zxids never fall, and the events are exactly those that the model's changes give to the
 * socket's watches. So each event comes after the answer that set its watch, and before any answer that has seen its change.
 */
final class WatchLaw {
  static final String RISING = "Rising zxids";
  static final String EXACT = "Exact events";

  private final History history;
  /** Each watch with the zxid after which it must fire. It may fire before that only if the zxid of its beginning is unknown. */
  private final Map<ModelWatch, Long> watches = new TreeMap<>();
  private final List<Event> missed = new ArrayList<>();
  /** The first of the history's changes that the socket has not passed. */
  private int next;
  private long lastZxid;

  WatchLaw(History history) {
    this.history = history;
    next = history.changes().size();
    lastZxid = history.zxid(); // The client may have seen all of this at another node.
  }

  void onEvent(Event event) {
    if (event.zxid() == Event.MISSED) {
      missed.add(event);
      return;
    }
    rise(event.zxid());
    passWhile(change -> change.zxid() <= event.zxid() && !change.equals(event));
    boolean isNext = next < history.changes().size() && history.changes().get(next++).equals(event);
    require(isNext && watches.keySet().stream().anyMatch(watch -> watch.isFiredBy(event)), EXACT,
        "no watch waits for %.200s", event);
    watches.keySet().removeIf(watch -> watch.isEndedBy(event));
  }

  /** An answer from the tree, other than to {@code setWatches}. */
  void onAnswer(Op op, long zxid, int error) {
    require(missed.isEmpty(), EXACT, "%.200s belong to no setWatches", missed);
    reach(zxid);
    ModelWatch.setBy(op, error).ifPresent(watch -> watches.put(watch, zxid));
    if (op instanceof Op.RemoveWatches(var path)) {
      int expected = watches.keySet().removeIf(watch -> watch.path().equals(path)) ? Wire.OK : Wire.NO_WATCHER;
      require(error == expected, EXACT, "%s has the error %d instead of %d", op, error, expected);
    }
  }

  /** This answer does not say which tree it has seen. One of those that it may see must explain the missed events. */
  void onSetAgain(Op.SetWatches piece, long leastZxid) {
    List<ModelTree> trees = LongStream.rangeClosed(Math.max(leastZxid, lastZxid), history.zxid()).mapToObj(history::at)
        .filter(tree -> missedIn(tree, piece).equals(missed)).toList();
    require(!trees.isEmpty(), EXACT, "%.300s gets the events %.200s", piece, missed);
    missed.clear();
    reach(trees.getFirst().zxid());
    piece.watches().forEach((watch, sinceZxid) -> {
      if (watch.missedIn(trees.getFirst(), sinceZxid).isEmpty()) {
        watches.put(watch, trees.getLast().zxid());
      }
    });
  }

  private static List<Event> missedIn(ModelTree tree, Op.SetWatches piece) {
    return piece.watches().entrySet().stream()
        .flatMap(entry -> entry.getKey().missedIn(tree, entry.getValue()).stream()).toList();
  }

  /** Whether the client has the events of all changes so far. */
  boolean isUpToDate() {
    return history.changes().subList(next, history.changes().size()).stream().noneMatch(this::mustFire);
  }

  private void reach(long zxid) {
    rise(zxid);
    passWhile(change -> change.zxid() <= zxid);
  }

  private void rise(long zxid) {
    require(zxid >= lastZxid, RISING, "a frame has the zxid %d after %d", zxid, lastZxid);
    lastZxid = zxid;
  }

  private void passWhile(Predicate<Event> isPassed) {
    for (; next < history.changes().size() && isPassed.test(history.changes().get(next)); next++) {
      Event change = history.changes().get(next);
      require(!mustFire(change), EXACT, "a frame has the zxid %d, but the event %.200s has not come", lastZxid, change);
    }
  }

  private boolean mustFire(Event change) {
    return watches.entrySet().stream().anyMatch(entry -> change.zxid() > entry.getValue() && entry.getKey().isFiredBy(change));
  }
}
