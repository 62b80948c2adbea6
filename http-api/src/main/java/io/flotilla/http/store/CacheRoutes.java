package io.flotilla.http.store;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.http.Answers;
import io.flotilla.http.Call;
import io.flotilla.http.HttpContext;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.kv.CacheHold;
import io.flotilla.kv.cache.NearCaches;
import io.flotilla.kv.cache.NearCaches.Outcome;
import io.flotilla.traffic.Refusal;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** {@code /v1/cache}: the holds of near-caches, and the reads that fill them. */
public final class CacheRoutes {
  private static final String PREFIX = "query parameter prefix";
  /** A shorter query would end before it has reached the groups. */
  private static final Duration MIN_WAIT = Duration.ofMillis(100);

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record TakeJson(boolean held, Long ttlMillis, String detail) {}

  private record WantedJson(boolean wanted) {}

  private record ReleaseJson(boolean released) {}

  private final NearCaches caches;
  private final HttpContext http;
  private final Map<Outcome, Counter> takes = new EnumMap<>(Outcome.class);

  public CacheRoutes(NearCaches caches, HttpContext http, MeterRegistry metrics) {
    this.caches = caches;
    this.http = http;
    for (Outcome outcome : Outcome.values()) {
      takes.put(outcome, Counter.builder("flotilla.cache.holds").tag("outcome", outcome.name().toLowerCase(Locale.ROOT))
          .description("requests to this node that begin or renew the hold of a near-cache").register(metrics));
    }
  }

  public List<Route> routes() {
    return List.of(
        Route.post("/v1/cache/holds/{hold}", RequiredPermission.READ, this::take),
        Route.get("/v1/cache/holds/{hold}", RequiredPermission.READ, this::awaitWanted).asWaiting(),
        Route.delete("/v1/cache/holds/{hold}", RequiredPermission.READ, this::release),
        Route.get("/v1/cache/keys/{key...}", RequiredPermission.READ, http.throttled().reading(this::read)).asLoad());
  }

  private CompletionStage<Response> take(Call call) {
    return caches.take(holdOf(call, call.query("prefix"))).thenApply(outcome -> {
      takes.get(outcome).increment();
      return answerTo(outcome);
    });
  }

  private static Response answerTo(Outcome outcome) {
    return switch (outcome) {
      case HELD -> Answers.json(new TakeJson(true, CacheHold.TTL.toMillis(), null));
      case MOVING -> notHeld("keys of the prefix are moving to another group");
      case WANTED -> notHeld("a write, a move or a restore waits for keys of the prefix");
      case TOO_MANY -> notHeld("a group of the prefix has reached its limit of %s holds".formatted(CacheHold.MAX_PER_GROUP));
      case UNAVAILABLE -> Answers.problem(Problem.unavailable("a group of the prefix does not reply in time", 1));
    };
  }

  private static Response notHeld(String detail) {
    return Answers.json(new TakeJson(false, null, detail));
  }

  /** If the node stops, the cache learns nothing more from it. So it is told to release the hold. */
  private CompletionStage<Response> awaitWanted(Call call) {
    QueryParameters query = call.query("prefix", "wait");
    CacheHold hold = holdOf(call, query);
    Duration wait = query.waitLimit().filter(limit -> limit.compareTo(MIN_WAIT) > 0).orElse(MIN_WAIT);
    http.watchers().checkRoom(call.request().connection());
    return http.watchers().await(call.request().connection(), () -> caches.awaitWanted(hold, wait), true)
        .thenApply(WantedJson::new).thenApply(Answers::json);
  }

  private CompletionStage<Response> release(Call call) {
    return caches.release(holdOf(call, call.query("prefix"))).thenApply(ReleaseJson::new).thenApply(Answers::json);
  }

  private CompletionStage<Response> read(Call call) {
    call.query();
    return caches.read(StoreAccess.keyOf(call, "key")).thenApply(fill -> StoreAnswers.ofRead(fill.reply(), call.reads())
        .withHeader("Flotilla-Cacheable", Boolean.toString(fill.isCacheable())));
  }

  /** Each name has its own holds. Otherwise a client could release the hold of another, whose cache would then be stale. */
  private CacheHold holdOf(Call call, QueryParameters query) {
    if (query.string("prefix").isEmpty()) {
      throw Problem.badRequest(PREFIX + ": missing").refused();
    }
    String prefix = new String(query.keyBytes("prefix").orElse(new byte[0]), StandardCharsets.UTF_8);
    call.caller().checkRange(PREFIX, KeyRange.prefix(prefix));
    if (http.settings().cachedPrefixes().stream().noneMatch(prefix::startsWith)) {
      throw Problem.of(Problem.Kind.FORBIDDEN,
          "%s: '%s' must begin with one of the node's flotilla.http.cached-prefixes".formatted(PREFIX, prefix))
          .dueTo(Refusal.Kind.UNSUPPORTED, "flotilla.http.cached-prefixes").refused();
    }
    return new CacheHold(call.ownId("hold"), prefix);
  }
}
