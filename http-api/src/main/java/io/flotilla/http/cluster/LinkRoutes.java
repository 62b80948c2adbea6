package io.flotilla.http.cluster;

import io.flotilla.cluster.links.LinkSurvey;
import io.flotilla.http.Answers;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Route;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** {@code /v1/cluster/links}: which nodes talk over a link, and which over remoting. */
public final class LinkRoutes {
  private LinkRoutes() {}

  public static List<Route> routes(Supplier<CompletionStage<LinkSurvey>> survey) {
    return List.of(Route.get("/v1/cluster/links", RequiredPermission.NAME, call -> {
      call.query();
      return survey.get().thenApply(Answers::json);
    }));
  }
}
