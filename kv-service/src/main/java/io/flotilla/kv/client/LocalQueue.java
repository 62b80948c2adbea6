package io.flotilla.kv.client;

import io.flotilla.cluster.Background;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Lets the transactions of one client take turns at their keys, before they reach a group. A waiter costs the groups
 * nothing, and its first request travels with the {@code Commit} of its predecessor.
 *
 * <p>A transaction gets all its keys at once, and holds none while it waits. So there are no deadlocks. The queue only
 * saves work: a transaction that leaves it without a turn meets the others in the groups. Thread-safe.
 */
final class LocalQueue {
  /** Each end of a turn looks at all waiters. Further transactions go to the groups at once. */
  private static final int MAX_WAITERS = 4_096;
  private static final Duration TICK = Duration.ofMillis(100);
  /** On slow disks, all turns are long. So the limit of a turn is a multiple of the latest one, between these bounds. */
  private static final Duration MIN_TURN_LIMIT = Duration.ofMillis(500);
  private static final Duration MAX_TURN_LIMIT = Duration.ofMillis(2_500);
  private static final int TURN_LIMIT_FACTOR = 4;
  /** If turns expire, a group may be down. A waiter that does not need that group must not sit out all those turns. */
  private static final Duration LONGEST_STALL = Duration.ofSeconds(1);

  /** The place of one transaction. */
  static final class Place {
    /** Completed when the transaction should go on. */
    final CompletableFuture<Void> reached = new CompletableFuture<>();
    private final KeyUses.Use use;
    /** After this many turns of the queue, no later transaction overtakes this one. */
    private long dueTurn;
    /** When the wait began, and later when the turn began. */
    private long sinceNanos;
    /** From the beginning of the turn until the transaction leaves, even if the turn has expired. */
    private boolean isRunning;

    private Place(KvRequest.Batch batch) {
      use = KeyUses.Use.of(batch);
    }
  }

  private final ClientTime time;
  private final Duration longestWait;
  private final Set<Place> waiters = new LinkedHashSet<>();
  private final Set<Place> holders = new LinkedHashSet<>();
  private final KeyUses held = new KeyUses();
  /** The keys of both holders and waiters. */
  private final KeyUses wanted = new KeyUses();
  private Duration turnLimit = MIN_TURN_LIMIT;
  private long turns;
  private long lastLeftNanos;
  private boolean isTimerSet;

  LocalQueue(ClientTime time, Duration longestWait) {
    this.time = time;
    this.longestWait = longestWait;
    lastLeftNanos = time.nanos();
  }

  /** The caller must {@link #leave} the place. */
  Place enter(KvRequest.Batch batch) {
    Place place = new Place(batch);
    wake(add(place));
    return place;
  }

  /** Idempotent. */
  void leave(Place place) {
    wake(remove(place));
  }

  synchronized boolean hasWriterOf(Key key) {
    return wanted.isWritten(key);
  }

  /** The waiters are never woken. */
  synchronized void dropWaiters() {
    drop(waiters, _ -> true);
  }

  private synchronized List<Place> add(Place place) {
    if (waiters.size() >= MAX_WAITERS) {
      return List.of(place);
    }
    place.sinceNanos = time.nanos();
    place.dueTurn = turns + 2L * (holders.size() + waiters.size());
    waiters.add(place);
    wanted.add(place.use);
    return beginTurns();
  }

  private synchronized List<Place> remove(Place place) {
    lastLeftNanos = time.nanos();
    // An even longer turn has probably waited for a group that is down.
    if (place.isRunning && !hasLasted(place, MAX_TURN_LIMIT)) {
      long nanos = TURN_LIMIT_FACTOR * (time.nanos() - place.sinceNanos);
      turnLimit = Duration.ofNanos(Math.clamp(nanos, MIN_TURN_LIMIT.toNanos(), MAX_TURN_LIMIT.toNanos()));
    }
    place.isRunning = false;
    return forget(place) ? beginTurns() : List.of();
  }

  /** A waiter whose keys are free overtakes earlier ones. In strict order, half of the hot keys would be idle. */
  private List<Place> beginTurns() {
    List<Place> begun = new ArrayList<>();
    KeyUses overdue = new KeyUses();
    for (Place waiter : waiters) {
      if (!held.conflictsWith(waiter.use) && !overdue.conflictsWith(waiter.use)) {
        waiter.sinceNanos = time.nanos();
        waiter.isRunning = true;
        holders.add(waiter);
        held.add(waiter.use);
        begun.add(waiter);
      } else if (waiter.dueTurn <= turns) {
        overdue.add(waiter.use);
      }
    }
    begun.forEach(waiters::remove);
    turns += begun.size();
    maybeSetTimer();
    return begun;
  }

  private void maybeSetTimer() {
    if (!isTimerSet && !waiters.isEmpty()) {
      isTimerSet = true;
      Background.watch("The timer of the client's queue", time.after(TICK).thenRun(() -> wake(expire())));
    }
  }

  private synchronized List<Place> expire() {
    isTimerSet = false;
    boolean hasExpired = !drop(holders, holder -> hasLasted(holder, turnLimit)).isEmpty();
    // While transactions still end, the cluster is only slow. Sending all waiters to the groups would make it slower.
    boolean isStalled = hasExpired && time.nanos() - lastLeftNanos >= LONGEST_STALL.toNanos();
    List<Place> woken = new ArrayList<>(
        drop(waiters, waiter -> hasLasted(waiter, longestWait) || (isStalled && hasLasted(waiter, LONGEST_STALL))));
    woken.addAll(beginTurns());
    return woken;
  }

  private boolean hasLasted(Place place, Duration duration) {
    return time.nanos() - place.sinceNanos >= duration.toNanos();
  }

  private List<Place> drop(Set<Place> places, Predicate<Place> isDropped) {
    List<Place> dropped = places.stream().filter(isDropped).toList();
    dropped.forEach(this::forget);
    return dropped;
  }

  /** Returns whether the place was in the queue. */
  private boolean forget(Place place) {
    if (holders.remove(place)) {
      held.remove(place.use);
    } else if (!waiters.remove(place)) {
      return false;
    }
    wanted.remove(place.use);
    return true;
  }

  /** Runs outside the lock, because the callbacks send requests. */
  private static void wake(List<Place> places) {
    places.forEach(place -> place.reached.complete(null));
  }
}
