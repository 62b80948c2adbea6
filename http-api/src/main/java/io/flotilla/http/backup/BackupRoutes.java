package io.flotilla.http.backup;

import io.flotilla.backup.BackupHeader;
import io.flotilla.cluster.access.AccessClient;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.http.AdminAnswers;
import io.flotilla.http.BuildInfo;
import io.flotilla.http.Call;
import io.flotilla.http.Need;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import io.flotilla.http.Route;
import io.flotilla.kv.backup.Backups;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** {@code GET /v1/backup}: all keys of one moment, and the names, as a file. */
public final class BackupRoutes {
  private static final ContentType.Binary GZIP =
      ContentTypes.create(MediaTypes.applicationBinary("gzip", false));

  private final Backups backups;
  private final AccessClient access;
  private final Supplier<? extends Set<String>> groupIds;
  private final Executor blocking;

  /** For a cluster whose groups all store keys. {@code blocking} compresses the file. */
  public BackupRoutes(Backups backups, AccessClient access, Executor blocking) {
    this(backups, access, Set::of, blocking);
  }

  /** The same for a cluster with these groups. */
  public BackupRoutes(Backups backups, AccessClient access, Supplier<? extends Set<String>> groupIds, Executor blocking) {
    this.groupIds = groupIds;
    this.backups = backups;
    this.access = access;
    this.blocking = blocking;
  }

  public List<Route> routes() {
    return List.of(Route.get("/v1/backup", Need.ADMIN, this::backup));
  }

  private CompletionStage<HttpResponse> backup(Call call) {
    QueryParameters query = call.query("id", "keys-only");
    List<String> lacking = groupIds.get().stream().filter(GroupKinds::isOfService).toList();
    if (!isKeysOnly(query) && !lacking.isEmpty()) {
      throw Problem.of(Problem.Kind.CONFLICT, ("a backup cannot contain the state of %s; to save the keys and names without it, "
          + "add --keys-only, or keys-only=true in a URL").formatted(String.join(", ", lacking))).refused();
    }
    UUID owner = query.string("id").map(id -> UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8)))
        .orElseGet(UUID::randomUUID);
    if (call.request().method().equals(HttpMethods.HEAD)) {
      // The body would never be read, so the backup would block others for a minute.
      return CompletableFuture.completedFuture(fileOf(Source.empty()));
    }
    return AdminAnswers.show(access.read(), names -> BackupAnswers.of(backups.begin(owner), backup -> {
      BackupHeader header = new BackupHeader(Instant.now(), BuildInfo.version(), backup.revision());
      return fileOf(new BackupStream(backup, header, names, blocking).source());
    }));
  }

  private static boolean isKeysOnly(QueryParameters query) {
    String value = query.string("keys-only").orElse("false");
    if (!value.equals("true") && !value.equals("false")) {
      throw Problem.badRequest("query parameter keys-only: must be true or false, not '%s'".formatted(value)).refused();
    }
    return value.equals("true");
  }

  private static HttpResponse fileOf(Source<ByteString, ?> bytes) {
    return HttpResponse.create().withEntity(HttpEntities.createChunked(GZIP, bytes));
  }
}
