package io.flotilla.http.cluster;

import io.flotilla.cluster.history.History;
import io.flotilla.cluster.history.Sightings;
import io.flotilla.http.Answers;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Route;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** {@code /v1/cluster/history}: recent elections, moves and failures, and the version and uptime of each node. */
public final class HistoryRoutes {
  private HistoryRoutes() {}

  public static List<Route> routes(Function<Sightings, CompletionStage<History>> history) {
    Sightings known = new Sightings();
    return List.of(Route.get("/v1/cluster/history", RequiredPermission.NAME, call -> {
      call.query();
      return history.apply(known).thenApply(Answers::json);
    }));
  }
}
