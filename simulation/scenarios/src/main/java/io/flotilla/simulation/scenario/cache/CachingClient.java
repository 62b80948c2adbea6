package io.flotilla.simulation.scenario.cache;

import io.flotilla.client.internal.cache.CacheServer;
import io.flotilla.client.internal.cache.HeldCache;
import io.flotilla.kv.CacheHold;
import io.flotilla.kv.Key;
import io.flotilla.kv.cache.NearCaches;
import io.flotilla.simulation.kv.KvCalls;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.simulation.world.World;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** A program with a near-cache, and with a clock of its own. It calls a node directly, where a real one uses HTTP. */
final class CachingClient implements CacheServer<Outcome> {
  private static final Duration SILENCE = Duration.ofMillis(2_500);
  private static final Duration SHORTEST_WAIT = Duration.ofMillis(100);
  private static final long MAX_BYTES = 1_000;

  /** The places at which the client or its messages can be stopped. */
  enum Place { TAKE, AFTER_TAKE, POLL, AFTER_POLL, RELEASE, AFTER_RELEASE, READ, AFTER_READ }

  private static final class NoAnswer extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  final HeldCache<Outcome> cache;
  private final World world;
  private final String prefix;
  private final Supplier<NearCaches> nodes;
  private final Set<Place> stops = EnumSet.noneOf(Place.class);
  private Optional<CacheHold> latest = Optional.empty();
  private boolean polls = true;
  private boolean isClosed;

  /** Each request goes to the next of the {@code nodes}. A {@code clockRate} of 1 is exact. */
  CachingClient(World world, String prefix, double clockRate, Supplier<NearCaches> nodes) {
    this.world = world;
    this.prefix = prefix;
    this.nodes = nodes;
    RandomGenerator random = world.newRandom();
    long offsetNanos = random.nextLong();
    cache = new HeldCache<>(this, () -> offsetNanos + (long) (world.nowNanos() * clockRate),
        () -> new UUID(random.nextLong(), random.nextLong()), MAX_BYTES);
  }

  /** Keeps a hold until {@link #close}, as the thread of a real cache does. */
  void keep() {
    while (!isClosed) {
      if (!answerOr(false, cache::step)) {
        boolean _ = answerOr(false, this::releaseHold);
        world.advance(cache.pause());
      }
    }
  }

  private boolean releaseHold() {
    cache.release();
    return true;
  }

  Outcome get(String key) {
    return answerOr(new Outcome.NotApplied(), () -> cache.get(key));
  }

  private static <T> T answerOr(T otherwise, Supplier<T> call) {
    try {
      return call.get();
    } catch (NoAnswer _) {
      return otherwise;
    }
  }

  void stopAt(Place... places) {
    stops.addAll(List.of(places));
  }

  /** The client is cut off from its hold, but the program still reads. */
  void abandonHold() {
    stopAt(Place.TAKE, Place.AFTER_POLL, Place.RELEASE);
  }

  void resume() {
    stops.clear();
  }

  /** From now on, the client never hears that its hold is wanted. */
  void stopPolling() {
    polls = false;
  }

  void close() {
    isClosed = true;
    resume();
  }

  /** The hold that the client has requested last. */
  Optional<CacheHold> latestHold() {
    return latest;
  }

  @Override
  public Optional<Duration> take(UUID id) {
    CacheHold hold = new CacheHold(id, prefix);
    latest = Optional.of(hold);
    NearCaches.Outcome outcome = call(Place.TAKE, node -> node.take(hold), Place.AFTER_TAKE);
    return outcome == NearCaches.Outcome.HELD ? Optional.of(CacheHold.TTL) : Optional.empty();
  }

  @Override
  public boolean awaitWanted(UUID id, Duration limit) {
    Duration wait = limit.compareTo(SHORTEST_WAIT) > 0 ? limit : SHORTEST_WAIT;
    if (!polls) {
      world.advance(wait);
      return false;
    }
    return call(Place.POLL, node -> node.awaitWanted(new CacheHold(id, prefix), wait), Place.AFTER_POLL);
  }

  @Override
  public void release(UUID id) {
    boolean _ = call(Place.RELEASE, node -> node.release(new CacheHold(id, prefix)), Place.AFTER_RELEASE);
  }

  @Override
  public Outcome read(String key) {
    return fill(key).value();
  }

  @Override
  public Fill<Outcome> fill(String key) {
    NearCaches.Fill fill = call(Place.READ, node -> node.read(Key.of(key)), Place.AFTER_READ);
    return new Fill<>(KvCalls.outcome(fill.reply()), 0, fill.isCacheable());
  }

  private <T> T call(Place before, Function<NearCaches, CompletionStage<T>> request, Place after) {
    pass(before);
    CompletableFuture<T> answer = new CompletableFuture<>();
    request.apply(nodes.get()).thenAccept(answer::complete);
    world.after(SILENCE, () -> answer.complete(null));
    T result = world.kernel().await(answer);
    pass(after);
    if (result == null) {
      throw new NoAnswer();
    }
    return result;
  }

  private void pass(Place place) {
    while (stops.contains(place)) {
      world.advance(Duration.ofMillis(5));
    }
  }
}
