package io.flotilla.kv.store;

import io.flotilla.codec.Level;
import io.flotilla.kv.Claim;
import io.flotilla.kv.KvAnswer;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntSupplier;

/**
 * The keys that transactions have locked, and those that refused requests have reserved. No request waits while it holds locks, so there are no
 * deadlocks. A reservation stops only younger requests, so the oldest one succeeds. Losing a reservation costs fairness, never correctness.
 */
final class KeyLocks {
  private static final long RESERVED_MILLIS = 500;
  private static final long MAX_ADDED_MILLIS = 2_000;
  private static final int LEVEL_OF_ADDED_TIME = 7;
  /** Each request is compared with all reservations. */
  private static final int MAX_RESERVATIONS = 256;

  /** {@code locks} says whether the owner's next attempt will lock the keys, or uses them in one step. */
  record Reservation(Claim claim, Footprint footprint, boolean locks, long untilMillis) {}

  private final Revisions revisions;
  private final CacheHolds cacheHolds;
  private final IntSupplier level;
  private final Map<UUID, Footprint> locked = new LinkedHashMap<>();
  /** By owner, in the order in which they were made. */
  private final LinkedHashMap<UUID, Reservation> reserved = new LinkedHashMap<>();
  private boolean isHeld;

  KeyLocks(Revisions revisions, CacheHolds cacheHolds, IntSupplier level) {
    this.revisions = revisions;
    this.cacheHolds = cacheHolds;
    this.level = level;
  }

  void lock(UUID transaction, Footprint footprint) {
    locked.put(transaction, footprint);
  }

  void unlock(UUID transaction) {
    locked.remove(transaction);
  }

  /** A backup's hold is a read lock on all keys and leases. So writes, new votes with writes, and moves wait for it. */
  void setHeld(boolean held) {
    isHeld = held;
  }

  boolean isHeld() {
    return isHeld;
  }

  boolean hasLockedWrites() {
    return locked.values().stream().anyMatch(footprint -> !footprint.written().isEmpty());
  }

  int transactions() {
    return locked.size();
  }

  /** Whether a request without a claim may run now. Without transactions and holds, this costs next to nothing. */
  boolean allows(KvRequest request) {
    return (!isHeld && locked.isEmpty() && reserved.isEmpty() && cacheHolds.isEmpty())
        || admits(Optional.empty(), Footprint.of(request), false);
  }

  private boolean admits(Optional<Claim> claim, Footprint footprint, boolean locks) {
    cacheHolds.want(footprint);
    return !isBlocked(claim, footprint, locks);
  }

  /** Returns the refusal if the request must wait, and then reserves its keys. Otherwise ends its reservation. */
  Optional<KvResult> admitOrReserve(Claim claim, Footprint footprint, boolean locks) {
    reserved.remove(claim.owner());
    if (admits(Optional.of(claim), footprint, locks)) {
      return Optional.empty();
    }
    reserve(claim, footprint, locks);
    return Optional.of(reserved.containsKey(claim.owner()) ? new KvResult.Busy() : new KvResult.TryLater());
  }

  /** After a failed check, the client needs time to read the keys again. Otherwise faster writers could fail its checks forever. */
  void onAnswered(Claim claim, Footprint footprint, KvAnswer reply) {
    if (claim.reruns() && reply instanceof KvReply.CheckFailed) {
      reserve(claim, footprint, true);
    }
  }

  void reserve(Claim claim, Footprint footprint, boolean locks) {
    restore(new Reservation(claim, footprint, locks, revisions.timeMillis() + RESERVED_MILLIS + addedMillis(claim)));
    if (reserved.size() > MAX_RESERVATIONS) {
      reserved.remove(youngest().owner());
    }
  }

  /** On slow disks, the attempts of a live waiter are far apart. Its age contains the latest of those gaps, so it outlasts the next one. */
  private long addedMillis(Claim claim) {
    return level.getAsInt() < LEVEL_OF_ADDED_TIME ? 0 : Math.clamp(claim.ageMillis(), 0, MAX_ADDED_MILLIS);
  }

  /** Level 1 takes the earliest reservation among those of one age. Its owner then tries again, and replaces the next. */
  private Claim youngest() {
    Comparator<Claim> byAge = Comparator.comparingLong(Claim::ageMillis);
    return reserved.values().stream().map(Reservation::claim)
        .min(level.getAsInt() == Level.FIRST ? byAge : byAge.thenComparing(Claim::owner, Comparator.reverseOrder()))
        .orElseThrow();
  }

  boolean isTurnOf(UUID owner) {
    Reservation own = reserved.get(owner);
    return own == null || !isBlocked(Optional.of(own.claim), own.footprint, own.locks);
  }

  boolean isLocked(Footprint footprint) {
    if (isHeld && !footprint.written().isEmpty()) {
      return true;
    }
    for (Footprint other : locked.values()) {
      if (footprint.conflictsWith(other)) {
        return true;
      }
    }
    return false;
  }

  private boolean isBlocked(Optional<Claim> claim, Footprint footprint, boolean locks) {
    for (Reservation other : reserved.values()) {
      // A request that takes no locks cannot block the owner. It waits only if it could change what the owner has read. If it always waited,
      // plain writes would form a lasting queue.
      boolean harms = locks || (other.claim.reruns() && !footprint.written().isEmpty());
      if (harms && (claim.isEmpty() || other.claim.isOlderThan(claim.get())) && footprint.conflictsWith(other.footprint)) {
        return true;
      }
    }
    return isLocked(footprint) || cacheHolds.block(footprint);
  }

  /** Whether a refused request has reserved keys that this footprint reads, in order to write them. */
  boolean hasWaitingWriter(Footprint reading) {
    return reserved.values().stream().anyMatch(other -> other.footprint.conflictsWith(reading));
  }

  void expire() {
    reserved.values().removeIf(reservation -> reservation.untilMillis < revisions.timeMillis());
  }

  List<Reservation> reservations() {
    return List.copyOf(reserved.values());
  }

  void restore(Reservation reservation) {
    reserved.putLast(reservation.claim.owner(), reservation);
  }
}
