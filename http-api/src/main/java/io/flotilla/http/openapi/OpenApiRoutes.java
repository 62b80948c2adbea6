package io.flotilla.http.openapi;

import io.flotilla.http.Answers;
import io.flotilla.http.Call;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@code /v1/openapi.json}. The description contains no data of the cluster, so it needs no token. */
public final class OpenApiRoutes {
  /** Built at the first request, so that a node starts without the YAML parser. All requests share its bytes. */
  private static final class Lazy {
    static final CompletionStage<Response> ANSWER =
        CompletableFuture.supplyAsync(() -> Answers.json(OpenApiDocument.read()));
  }

  private OpenApiRoutes() {}

  public static List<Route> routes() {
    return List.of(Route.get("/v1/openapi.json", RequiredPermission.NOTHING, OpenApiRoutes::description));
  }

  private static CompletionStage<Response> description(Call call) {
    call.query();
    return Lazy.ANSWER;
  }
}
