package io.flotilla.http.cluster;

import io.flotilla.cluster.top.Ranking;
import io.flotilla.cluster.top.Ranking.Measure;
import io.flotilla.cluster.top.TopProtocol;
import io.flotilla.cluster.top.TopSurvey;
import io.flotilla.http.Answers;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Route;
import io.flotilla.traffic.ClientPort;
import io.flotilla.traffic.Usage.Dimension;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/** {@code /v1/top}: the busiest clients and key prefixes of all nodes. */
public final class TopRoutes {
  private static final int DEFAULT_LIMIT = 10;

  /** Runs {@link TopSurvey#gather}. */
  @FunctionalInterface
  public interface Surveys {
    CompletionStage<TopSurvey> gather(Ranking ranking, int limit);
  }

  private record TopJson(List<NodeJson> nodes, List<String> silentNodes, List<String> unaskedNodes, List<PortJson> ports,
      List<RowJson> users, List<RowJson> addresses, List<RowJson> connections, List<RowJson> prefixes,
      List<ThrottledJson> throttled) {}

  private record ThrottledJson(String name, String port, long requests, long refused, long waitedMillis) {}

  private record NodeJson(String id, long windowMillis) {}

  private record PortJson(String port, long requests, long bytes) {}

  private record RowJson(String name, String port, long requests, long bytes) {}

  private TopRoutes() {}

  public static List<Route> routes(Surveys surveys) {
    return List.of(Route.get("/v1/top", RequiredPermission.ADMIN, call -> {
      QueryParameters query = call.query("by", "port", "limit");
      Measure by = choice(query, "by", Measure.values(), Measure::label).orElse(Measure.REQUESTS);
      Optional<ClientPort> port = choice(query, "port", ClientPort.values(), ClientPort::label);
      int limit = (int) query.number("limit", 1, TopProtocol.MAX_ROWS).orElse(DEFAULT_LIMIT);
      return surveys.gather(new Ranking(by, port), limit).thenApply(survey -> Answers.json(jsonOf(survey)));
    }).asWaiting());
  }

  private static <T> Optional<T> choice(QueryParameters query, String name, T[] values, Function<T, String> labelOf) {
    List<String> labels = Stream.of(values).map(labelOf).toList();
    Optional<String> given = query.string(name);
    if (given.isPresent() && !labels.contains(given.get())) {
      throw Problem.badRequest("query parameter %s: must be one of %s, not '%s'"
          .formatted(name, String.join(", ", labels), given.get())).refused();
    }
    return given.map(label -> values[labels.indexOf(label)]);
  }

  private static TopJson jsonOf(TopSurvey survey) {
    List<NodeJson> nodes = survey.windows().entrySet().stream()
        .map(window -> new NodeJson(window.getKey(), window.getValue().toMillis())).toList();
    List<PortJson> ports = survey.rowsOf(Dimension.TOTAL).stream()
        .map(total -> new PortJson(total.port().label(), total.requests(), total.bytes())).toList();
    List<ThrottledJson> throttled = survey.throttled().stream().map(row -> new ThrottledJson(row.name(), row.port().label(),
        row.requests(), row.refused(), Duration.ofNanos(row.waitedNanos()).toMillis())).toList();
    return new TopJson(nodes, survey.silentNodes(), survey.unaskedNodes(), ports, rowsOf(survey, Dimension.USER),
        rowsOf(survey, Dimension.ADDRESS), rowsOf(survey, Dimension.CONNECTION), rowsOf(survey, Dimension.PREFIX), throttled);
  }

  private static List<RowJson> rowsOf(TopSurvey survey, Dimension dimension) {
    return survey.rowsOf(dimension).stream()
        .map(row -> new RowJson(row.name(), row.port().label(), row.requests(), row.bytes())).toList();
  }
}
