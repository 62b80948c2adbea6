package io.flotilla.client.internal.cache;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A cache whose reads are linearizable, because no key changes while it has a hold. Any thread may read. One thread at a
 * time keeps the hold, with {@link #step} and {@link #release}.
 *
 * <p>Each hold has its own entries. So a read that was sent before a hold began cannot fill the cache of that hold.
 */
public final class HeldCache<V> {
  /** The leader's clock may run faster than this one. */
  private static final long TRUSTED_PERCENT = 99;
  /** The rest of the TTL leaves time for an election, or for a change to another node. */
  private static final long RENEWALS_PER_TTL = 4;
  private static final Duration SHORTEST_PAUSE = Duration.ofMillis(50);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);
  /** After a shorter hold the pause doubles. Otherwise each of many writes in a row would have to wait for a release. */
  private static final Duration USEFUL_HOLD = Duration.ofSeconds(1);

  /** A hold that has stood without a gap since {@code sinceNanos}. */
  private record Held<V>(Entries<V> entries, long sinceNanos, long renewalNanos, long untilNanos) {}

  private final CacheServer<V> server;
  private final LongSupplier nanos;
  private final Supplier<UUID> ids;
  private final long maxBytes;
  private final LongAdder hits = new LongAdder();
  private final LongAdder misses = new LongAdder();
  /** Null while there is no hold. */
  private volatile Held<V> held;
  /** Each hold has a new id. Otherwise a delayed release could end the next one. */
  private Optional<UUID> id = Optional.empty();
  private Duration pause = SHORTEST_PAUSE;

  /** {@code nanos} is a monotonic clock that must not stop. */
  public HeldCache(CacheServer<V> server, LongSupplier nanos, Supplier<UUID> ids, long maxBytes) {
    this.server = server;
    this.nanos = nanos;
    this.ids = ids;
    this.maxBytes = maxBytes;
  }

  public V get(String key) {
    Held<V> current = held;
    V known = current == null ? null : current.entries.get(key);
    // The clock is read after the entry. Otherwise a paused thread could find an entry from after the hold's end.
    boolean isTrusted = isTrusted(current);
    if (isTrusted && known != null) {
      hits.increment();
      return known;
    }
    misses.increment();
    return isTrusted ? fill(key, current.entries) : server.read(key);
  }

  private V fill(String key, Entries<V> entries) {
    CacheServer.Fill<V> fill = server.fill(key);
    if (fill.isCacheable()) {
      entries.add(key, fill.value(), fill.sizeBytes());
    }
    return fill.value();
  }

  private boolean isTrusted(Held<V> current) {
    return current != null && nanos.getAsLong() - current.untilNanos < 0;
  }

  public boolean isHeld() {
    return isTrusted(held);
  }

  public long hits() {
    return hits.sum();
  }

  public long misses() {
    return misses.sum();
  }

  /**
   * Takes a hold, or waits for the time of its renewal and renews it. If this returns false or throws, the caller must
   * call {@link #release}.
   */
  public boolean step() {
    Held<V> before = held;
    if (before == null) {
      id = Optional.of(ids.get());
      return take(new Entries<>(maxBytes), nanos.getAsLong());
    }
    Duration wait = Duration.ofNanos(Math.max(0, before.renewalNanos - nanos.getAsLong()));
    return !server.awaitWanted(id.orElseThrow(), wait) && take(before.entries, before.sinceNanos);
  }

  /** The time counts from the request, because the answer may have been delayed. */
  private boolean take(Entries<V> entries, long sinceNanos) {
    long sentNanos = nanos.getAsLong();
    Optional<Duration> ttl = server.take(id.orElseThrow());
    // After a gap, the hold may have expired and begun again, with a write in between.
    boolean hasGap = held != null && !isTrusted(held);
    if (ttl.isEmpty() || hasGap) {
      return false;
    }
    long ttlNanos = ttl.get().toNanos();
    long untilNanos = sentNanos + ttlNanos / 100 * TRUSTED_PERCENT;
    held = new Held<>(entries, sinceNanos, sentNanos + ttlNanos / RENEWALS_PER_TTL, untilNanos);
    return true;
  }

  /** Empties the cache, and only then lets writers continue. If the release throws, the hold expires. */
  public void release() {
    Held<V> ended = held;
    boolean wasUseful = ended != null && nanos.getAsLong() - ended.sinceNanos >= USEFUL_HOLD.toNanos();
    Duration doubled = pause.multipliedBy(2);
    pause = wasUseful ? SHORTEST_PAUSE : doubled.compareTo(LONGEST_PAUSE) < 0 ? doubled : LONGEST_PAUSE;
    Optional<UUID> former = id;
    id = Optional.empty();
    held = null;
    former.ifPresent(server::release);
  }

  /** How long to wait after {@link #release}, before the next step. */
  public Duration pause() {
    return pause;
  }
}
