package io.flotilla.http.cluster;

import io.flotilla.http.Answers;
import io.flotilla.http.Call;
import io.flotilla.http.ConsoleFile;
import io.flotilla.http.Content;
import io.flotilla.http.Problem;
import io.flotilla.http.Problem.Kind;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The files of the web console. */
public final class ConsoleRoutes {
  private ConsoleRoutes() {}

  public static List<Route> routes() {
    return List.of(
        Route.get("/", RequiredPermission.NOTHING, ConsoleRoutes::file),
        Route.get("/console/{file}", RequiredPermission.NOTHING, ConsoleRoutes::file));
  }

  /** Reads on another thread, because the file comes from the disk. */
  private static CompletionStage<Response> file(Call call) {
    return CompletableFuture.supplyAsync(() -> ConsoleFile.at("/" + String.join("/", call.target().segments()))
        .map(ConsoleRoutes::answer)
        .orElseGet(() -> Answers.problem(Problem.of(Kind.NOT_FOUND, "path: the console has no such file"))));
  }

  private static Response answer(ConsoleFile file) {
    List<Response.Header> headers =
        ConsoleFile.HEADERS.entrySet().stream().map(header -> new Response.Header(header.getKey(), header.getValue())).toList();
    return new Response(200, headers, Content.of(file.contentType(), file.content()), false, Optional.empty());
  }
}
