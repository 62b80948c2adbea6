package io.flotilla.http.cluster;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.metering.QuotaClient;
import io.flotilla.cluster.quota.MeteredStore;
import io.flotilla.cluster.quota.QuotaGuard;
import io.flotilla.cluster.quota.QuotaLimits;
import io.flotilla.cluster.quota.QuotaScope;
import io.flotilla.cluster.quota.QuotaUse;
import io.flotilla.http.AdminAnswers;
import io.flotilla.http.Answers;
import io.flotilla.http.AsOfHeader;
import io.flotilla.http.Bodies;
import io.flotilla.http.Call;
import io.flotilla.http.JsonFields;
import io.flotilla.http.Problem;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.raft.machine.meter.Amount;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** {@code /v1/quotas}. The prefix is in the path, so that the audit log has it. */
public record QuotaRoutes(QuotaClient client, QuotaGuard guard,
    Function<QuotaScope, CompletionStage<Optional<MeteredStore.Obstacle>>> obstacles, Bodies bodies) {

  private record ListJson(List<QuotaJson> quotas, long number) {}

  private record QuotaJson(String prefix, QuotaLimits limit, Amount used, boolean counted, boolean full) {}

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/quotas", RequiredPermission.NAME, this::list),
        Route.put("/v1/quotas/{prefix...}", RequiredPermission.ADMIN, this::put),
        Route.delete("/v1/quotas/{prefix...}", RequiredPermission.ADMIN, this::remove));
  }

  private CompletionStage<Response> list(Call call) {
    call.query();
    return AdminAnswers.show(client.read(), table -> completedFuture(Answers.json(new ListJson(
        table.byPrefix().entrySet().stream().map(quota -> jsonOf(quota.getKey(), quota.getValue())).toList(), table.number()))));
  }

  /** A quota is counted only once this node enforces its latest limits. */
  private QuotaJson jsonOf(String prefix, QuotaLimits limits) {
    Optional<QuotaUse> reported = guard.latest().find(prefix);
    Optional<QuotaUse> enforced = reported.filter(quota -> quota.limits().equals(limits));
    return new QuotaJson(prefix, limits, reported.map(QuotaUse::used).orElse(Amount.NONE),
        enforced.filter(QuotaUse::isCounted).isPresent(), enforced.filter(QuotaUse::isFull).isPresent());
  }

  private CompletionStage<Response> put(Call call) {
    QuotaScope scope = scopeOf(call);
    OptionalLong asOf = AsOfHeader.of(call);
    return bodies.readObject(call, List.of("bytes", "keys"), body -> {
      UnaryOperator<Optional<Long>> bytes = changeOf(body, "bytes");
      UnaryOperator<Optional<Long>> keys = changeOf(body, "keys");
      if (body.names().isEmpty()) {
        throw Problem.badRequest("body: must have bytes, keys or both").refused();
      }
      return obstacles.apply(scope).thenAccept(obstacle -> obstacle.ifPresent(QuotaRoutes::refuse))
          .thenCompose(_ -> set(scope, before ->
              new QuotaLimits(bytes.apply(before.flatMap(QuotaLimits::bytes)), keys.apply(before.flatMap(QuotaLimits::keys))), asOf));
    });
  }

  private CompletionStage<Response> set(QuotaScope scope, Function<Optional<QuotaLimits>, QuotaLimits> change, OptionalLong asOf) {
    AtomicReference<QuotaLimits> latest = new AtomicReference<>(change.apply(Optional.empty()));
    return client.amend(scope, before -> {
      QuotaLimits limits = change.apply(before);
      if (limits.bytes().isEmpty() && limits.keys().isEmpty()) {
        throw Problem.of(Problem.Kind.CONFLICT, "the quota of '%s' would have no limit; remove the quota instead".formatted(scope)).refused();
      }
      latest.set(limits);
      return Optional.of(limits);
    }, asOf).thenApply(reply -> AdminAnswers.of(reply, Answers.json(jsonOf(scope.toString(), latest.get()))));
  }

  /** A limit that is not named stays, and null removes it. */
  private static UnaryOperator<Optional<Long>> changeOf(JsonFields body, String name) {
    if (!body.has(name)) {
      return UnaryOperator.identity();
    }
    Optional<Long> limit = body.isNull(name) ? Optional.empty() : Optional.of(body.number(name));
    return _ -> limit;
  }

  private static void refuse(MeteredStore.Obstacle obstacle) {
    throw (obstacle.isTemporary() ? Problem.unavailable(obstacle.detail(), 1) : Problem.of(Problem.Kind.NOT_FOUND, obstacle.detail())).refused();
  }

  private CompletionStage<Response> remove(Call call) {
    QuotaScope scope = scopeOf(call);
    OptionalLong asOf = AsOfHeader.of(call);
    return AdminAnswers.show(client.read(), table -> {
      boolean mayBeRepeated = asOf.orElse(table.number()) < table.number();
      if (!mayBeRepeated && table.find(scope.toString()).isEmpty()) {
        throw Problem.of(Problem.Kind.NOT_FOUND, "'%s' has no quota".formatted(scope)).refused();
      }
      return client.change(scope, Optional.empty(), asOf).thenApply(reply -> AdminAnswers.of(reply, Answers.json(Map.of("removed", true))));
    });
  }

  private static QuotaScope scopeOf(Call call) {
    call.query();
    String text = call.text("prefix");
    try {
      return QuotaScope.parse(text);
    } catch (IllegalArgumentException wrong) {
      throw Problem.badRequest("prefix '%s': %s".formatted(text, wrong.getMessage())).refused();
    }
  }
}
