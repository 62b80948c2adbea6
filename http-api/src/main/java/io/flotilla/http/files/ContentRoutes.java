package io.flotilla.http.files;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectInfo;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.files.rules.VersionId;
import io.flotilla.http.Answers;
import io.flotilla.http.Call;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;

/** Downloads and deletes objects, for the console. */
public final class ContentRoutes {
  private final BlockingCalls<ObjectStore> calls;
  private final Semaphore streams = new Semaphore(BlockingCalls.MAX_CALLS);

  /** {@code store} is empty if the file store is off. */
  public ContentRoutes(Optional<ObjectStore> store) {
    this.calls = new BlockingCalls<>(store, ObjectStore::awaitStart);
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/files/buckets/{bucket}/content", RequiredPermission.READ, this::download),
        Route.delete("/v1/files/buckets/{bucket}/object", RequiredPermission.WRITE, this::delete));
  }

  private CompletionStage<Response> download(Call call) {
    QueryParameters query = call.query("key", "version", "etag", "limit");
    ObjectNames.refuseConditions(call);
    ObjectName name = ObjectNames.readable(call, query);
    Optional<String> etag = query.string("etag");
    Optional<VersionId> id = WantedVersions.idIn(query, "version");
    long limit = query.number("limit", 0, Long.MAX_VALUE).orElse(Long.MAX_VALUE);
    return calls.read(store -> {
      NamespaceReply.Found found = WantedVersions.find(store, name, id).found();
      ObjectInfo info = found.object().info();
      if (etag.isPresent() && !etag.get().equals(info.etag())) {
        throw changed(name);
      }
      return new Download(store, found, Math.min(limit, info.sizeBytes()));
    }).thenApply(download -> answer(call, download));
  }

  /** The stored type is not sent. Otherwise a browser could run a stored page with the user's rights. */
  private Response answer(Call call, Download download) {
    Response response = download.whole().map(bytes -> call.reads().counted(Response.of(Answers.OCTET_STREAM, bytes)))
        .orElseGet(() -> stream(call, download));
    return response.withHeader("X-Content-Type-Options", "nosniff").withHeader("Content-Disposition", "attachment");
  }

  /** Otherwise slow clients could take the buffers that the S3 port needs. */
  private Response stream(Call call, Download download) {
    if (!streams.tryAcquire()) {
      throw Problem.overloaded("%d downloads are in progress".formatted(BlockingCalls.MAX_CALLS), "").refused();
    }
    download.afterClose(streams::release);
    return call.reads().streamed(Answers.OCTET_STREAM, download.length(), Download.PIECE_BYTES, download);
  }

  /** The ETag is required, so that a late request cannot delete an object with other content. */
  private CompletionStage<Response> delete(Call call) {
    QueryParameters query = call.query("key", "etag");
    ObjectName name = ObjectNames.writable(call, query);
    String etag = query.string("etag")
        .orElseThrow(() -> Problem.badRequest("query parameter etag: must be given").refused());
    return calls.change(store -> {
      NamespaceCommand.Deletion deletion = new NamespaceCommand.Deletion(name, new Condition.IfMatch(List.of(etag)));
      NamespaceReply.Removal removal = store.delete(List.of(deletion)).getFirst();
      if (removal.refusal().isPresent()) {
        Refusal refusal = removal.refusal().get();
        throw refusal == Refusal.NO_SUCH_KEY ? refusal.because("%s does not exist", name)
            : refusal == Refusal.CONDITION_FAILED ? changed(name)
            : refusal.because("%s cannot be deleted: %s", name, refusal.name().toLowerCase(Locale.ROOT));
      }
      // While versioning is suspended, the marker replaces the object.
      return Map.of("deleted", true, "versionsKept", removal.marker().filter(id -> !id.isNull()).isPresent());
    });
  }

  private static StoreException changed(ObjectName name) {
    return Refusal.CONDITION_FAILED.because("%s has another ETag, so its content has changed", name);
  }
}
