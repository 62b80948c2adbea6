package io.flotilla.http.cluster;

import io.flotilla.http.Answers;
import io.flotilla.http.AsOfHeader;
import io.flotilla.http.Bodies;
import io.flotilla.http.Call;
import io.flotilla.http.Durations;
import io.flotilla.http.JsonFields;
import io.flotilla.http.Problem;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.event.Level;

/** {@code /v1/log-levels}: the log levels of the node that gets the request. It needs no leader. */
public final class LogLevelRoutes {
  private static final List<Level> ALLOWED = List.of(Level.DEBUG, Level.INFO, Level.WARN, Level.ERROR);
  private static final Duration DEFAULT_TIME = Duration.ofMinutes(10);
  private static final Duration MAX_TIME = Duration.ofDays(1);

  private record ChangeJson(String logger, String level, String until) {}

  private record LevelsJson(String id, String configured, List<ChangeJson> changes) {}

  private final String nodeId;
  private final Optional<LogLevels> ownLevels;
  private final Bodies bodies;

  /** {@code ownLevels} is empty if the log belongs to an application. */
  public LogLevelRoutes(String nodeId, Optional<LogLevels> ownLevels, Bodies bodies) {
    this.nodeId = nodeId;
    this.ownLevels = ownLevels;
    this.bodies = bodies;
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/log-levels", RequiredPermission.ADMIN, call -> show(levelsFor(call))),
        Route.put("/v1/log-levels/{logger}", RequiredPermission.ADMIN, this::change),
        Route.delete("/v1/log-levels", RequiredPermission.ADMIN, this::reset));
  }

  private CompletionStage<Response> change(Call call) {
    LogLevels levels = levelsFor(call);
    return bodies.readObject(call, List.of("level", "for"), body -> {
      Duration time = body.optionalString("for")
          .map(text -> Durations.parse(body.pointer("for"), text, Duration.ofSeconds(1), MAX_TIME)).orElse(DEFAULT_TIME);
      levels.change(call.text("logger"), levelIn(body), time);
      return show(levels);
    });
  }

  private CompletionStage<Response> reset(Call call) {
    LogLevels levels = levelsFor(call);
    levels.reset();
    return show(levels);
  }

  private CompletionStage<Response> show(LogLevels levels) {
    List<ChangeJson> changes = levels.changes().stream().map(change ->
        new ChangeJson(change.logger(), change.level().name().toLowerCase(Locale.ROOT), change.until().toString())).toList();
    return CompletableFuture.completedFuture(Answers.json(new LevelsJson(nodeId, levels.configured(), changes)));
  }

  private LogLevels levelsFor(Call call) {
    AsOfHeader.checkAbsent(call);
    call.query();
    return ownLevels.orElseThrow(() -> Problem.of(Problem.Kind.CONFLICT,
        nodeId + " is embedded in an application; use the application's logging configuration").refused());
  }

  private static Level levelIn(JsonFields body) {
    String text = body.string("level");
    return ALLOWED.stream().filter(level -> level.name().equalsIgnoreCase(text)).findFirst()
        .orElseThrow(() -> body.refused("level", "must be debug, info, warn or error, not '%s'".formatted(text)));
  }
}
