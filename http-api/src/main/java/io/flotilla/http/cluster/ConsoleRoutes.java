package io.flotilla.http.cluster;

import io.flotilla.http.Answers;
import io.flotilla.http.Call;
import io.flotilla.http.ConsoleFile;
import io.flotilla.http.Problem;
import io.flotilla.http.Problem.Kind;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Route;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/** The files of the web console. */
public final class ConsoleRoutes {
  private ConsoleRoutes() {}

  public static List<Route> routes() {
    return List.of(
        Route.get("/", RequiredPermission.NOTHING, ConsoleRoutes::file),
        Route.get("/console/{file}", RequiredPermission.NOTHING, ConsoleRoutes::file));
  }

  /** Reads on another thread, because the file comes from the disk. */
  private static CompletionStage<HttpResponse> file(Call call) {
    return CompletableFuture.supplyAsync(() -> ConsoleFile.at("/" + String.join("/", call.target().segments()))
        .map(ConsoleRoutes::answer)
        .orElseGet(() -> Answers.problem(Problem.of(Kind.NOT_FOUND, "path: the console has no such file"))));
  }

  private static HttpResponse answer(ConsoleFile file) {
    List<HttpHeader> headers = ConsoleFile.HEADERS.entrySet().stream()
        .<HttpHeader>map(header -> RawHeader.create(header.getKey(), header.getValue())).toList();
    return HttpResponse.create().withEntity(ContentTypes.parse(file.contentType()), file.content()).withHeaders(headers);
  }
}
