package io.flotilla.http.backup;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.backup.calls.BackupChoice;
import io.flotilla.backup.contents.Parts;
import io.flotilla.backup.order.Saving;
import io.flotilla.backup.save.NodeBackups;
import io.flotilla.http.BackupIds;
import io.flotilla.http.Call;
import io.flotilla.http.Content;
import io.flotilla.http.Pieces;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code GET /v1/backup}: the data of all services, as a file. */
public final class BackupRoutes {
  private static final String GZIP = "application/gzip";

  /** After a failure, the client sees a broken connection, and not the end of a file. */
  private record FilePieces(Saving file) implements Pieces {
    @Override
    public CompletionStage<Optional<byte[]>> next() {
      return file.next();
    }

    @Override
    public void close() {
      file.close();
    }
  }

  private final NodeBackups backups;

  public BackupRoutes(NodeBackups backups) {
    this.backups = backups;
  }

  public List<Route> routes() {
    return List.of(Route.get("/v1/backup", RequiredPermission.ADMIN, this::backup).asWaiting());
  }

  private CompletionStage<Response> backup(Call call) {
    QueryParameters query = call.query("id", "keys-only", "without-tree", "without-etcd", "parts");
    Set<String> without =
        Stream.of(Parts.TREE, Parts.ETCD).filter(part -> isTrue(query, "without-" + part)).collect(Collectors.toSet());
    BackupChoice choice = new BackupChoice(isTrue(query, "keys-only"), without,
        query.string("parts").map(names -> Stream.of(names.split(",")).filter(name -> !name.isEmpty()).toList()));
    UUID id = query.string("id").map(BackupIds::of).orElseGet(UUID::randomUUID);
    // The body of a HEAD would never be read, so its backup would block others for a minute.
    return BackupAnswers.ofPart(backups.plan(choice).thenCompose(plan -> call.request().method().equals("HEAD")
        ? completedFuture(fileOf(Pieces.NONE, plan.leftOut()))
        : backups.begin(id, plan).thenApply(file -> fileOf(new FilePieces(file), plan.leftOut()))));
  }

  static boolean isTrue(QueryParameters query, String name) {
    String value = query.string(name).orElse("false");
    if (!value.equals("true") && !value.equals("false")) {
      throw Problem.badRequest("query parameter %s: must be true or false, not '%s'".formatted(name, value)).refused();
    }
    return value.equals("true");
  }

  private static Response fileOf(Pieces bytes, List<String> leftOut) {
    Response file = Response.of(new Content.Streamed(GZIP, bytes, false));
    List<String> known = leftOut.stream().filter(Set.of("files", "registers")::contains).toList();
    return known.isEmpty() ? file : file.withHeader("Flotilla-Left-Out", String.join(", ", known));
  }
}
