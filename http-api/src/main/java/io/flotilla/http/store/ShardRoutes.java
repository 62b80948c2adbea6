package io.flotilla.http.store;

import io.flotilla.cluster.Asks;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.http.AdminAnswers;
import io.flotilla.http.Answers;
import io.flotilla.http.AsOfHeader;
import io.flotilla.http.Bodies;
import io.flotilla.http.Call;
import io.flotilla.http.Keys;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.kv.RangeSize;
import io.flotilla.kv.move.ShardAdmin;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/** {@code /v1/shards}: shows, moves, splits and merges the shards of the key-value store. Also raises their revisions after a restore. */
final class ShardRoutes {
  // The responses. See Json.write.

  private record Shards(long number, List<ShardJson> shards) {}

  private record ShardJson(String id, String start, Optional<String> end, String group, String state, Optional<Long> keys, Optional<Long> bytes,
      boolean pinned, Optional<Long> move) {}

  private final ShardAdmin admin;
  private final Bodies bodies;

  ShardRoutes(ShardAdmin admin, Bodies bodies) {
    this.admin = admin;
    this.bodies = bodies;
  }

  List<Route> routes() {
    return List.of(
        Route.get("/v1/shards", RequiredPermission.OPERATE, this::shards),
        Route.post("/v1/shards/{shard}/move", RequiredPermission.OPERATE, this::move),
        Route.post("/v1/shards/{shard}/split", RequiredPermission.OPERATE, this::split),
        Route.post("/v1/shards/{shard}/merge", RequiredPermission.OPERATE, this::merge),
        Route.delete("/v1/shards/{shard}/pin", RequiredPermission.OPERATE, this::unpin),
        Route.post("/v1/cluster/restored", RequiredPermission.ADMIN, this::restored));
  }

  private CompletionStage<Response> shards(Call call) {
    QueryParameters query = call.query("key", "number");
    Optional<byte[]> key = query.keyBytes("key");
    OptionalLong number = query.number("number", 0, Long.MAX_VALUE);
    Function<ShardMap, Stream<Shard>> wanted = map -> key.isPresent() ? Stream.of(map.shardOf(key.get())) : map.shards().stream();
    return AdminAnswers.show(admin.registry(), registry -> number.orElse(Long.MAX_VALUE) >= registry.number()
        ? measured(registry, wanted.apply(registry.shards())).thenApply(Answers::json)
        : CompletableFuture.completedFuture(earlier(registry, number.getAsLong(), wanted)));
  }

  private static Response earlier(Registry registry, long number, Function<ShardMap, Stream<Shard>> wanted) {
    return registry.shardsAt(number)
        .map(map -> Answers.json(new Shards(number, wanted.apply(map).map(shard -> json(map, shard, Optional.empty())).toList())))
        .orElseGet(() -> Answers.problem(Problem.of(Problem.Kind.GONE,
            "query parameter number: map %d is no longer known; the oldest is %d".formatted(number, registry.history().oldestNumber()))));
  }

  private CompletionStage<Response> move(Call call) {
    String id = call.id("shard");
    return bodies.readObject(call, List.of("group"), body -> AdminAnswers.after(adminFor(call).move(id, body.string("group")), () -> shard(id)));
  }

  private CompletionStage<Response> unpin(Call call) {
    call.query();
    String id = call.id("shard");
    return AdminAnswers.after(adminFor(call).unpin(id), () -> shard(id));
  }

  private CompletionStage<Response> split(Call call) {
    String id = call.id("shard");
    return bodies.readOptional(call, "at", at -> {
      Optional<String> key = at.map(text -> Keys.of("body at /at", text.getBytes(StandardCharsets.UTF_8)).toString());
      return AdminAnswers.after(adminFor(call).split(id, key), () -> AdminAnswers.show(admin.registry(), registry ->
          measured(registry, registry.shards().shards().stream().dropWhile(shard -> !shard.id().equals(id)).limit(2)).thenApply(Answers::json)));
    });
  }

  private CompletionStage<Response> merge(Call call) {
    String id = call.id("shard");
    return bodies.readOptional(call, "with", next -> AdminAnswers.after(adminFor(call).merge(id, next), () -> shard(id)));
  }

  private CompletionStage<Response> restored(Call call) {
    call.query();
    long revision = ShardAdmin.unusedRevision(Instant.now());
    return admin.raiseRevisions(revision).thenApply(reply -> AdminAnswers.of(reply, Answers.json(Map.of("revision", revision))));
  }

  private ShardAdmin adminFor(Call call) {
    return admin.asOf(AsOfHeader.of(call));
  }

  private CompletionStage<Response> shard(String id) {
    return AdminAnswers.show(admin.registry(), registry -> measured(registry, registry.shards().find(id).stream())
        .thenApply(found -> found.shards().stream().findFirst().map(Answers::json)
            .orElseGet(() -> Answers.problem(Problem.of(Problem.Kind.NOT_FOUND, "shard %s was merged in the meantime".formatted(id))))));
  }

  private CompletionStage<Shards> measured(Registry registry, Stream<Shard> shards) {
    ShardMap map = registry.shards();
    return Asks.gather(shards.map(shard -> admin.sizeOf(map, shard).thenApply(size -> json(map, shard, size))))
        .thenApply(all -> new Shards(registry.number(), all));
  }

  private static ShardJson json(ShardMap map, Shard shard, Optional<RangeSize> size) {
    return new ShardJson(shard.id(), shard.start(), map.next(shard).map(Shard::start), shard.group(), shard.move().isPresent() ? "moving" : "serving",
        size.map(RangeSize::keys), size.map(RangeSize::sizeBytes), shard.pinned(), shard.move().map(Shard.Move::number));
  }
}
