package io.flotilla.http.files;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.UploadTraits;
import io.flotilla.files.stream.Draft;
import io.flotilla.http.Bodies;
import io.flotilla.http.Call;
import io.flotilla.http.HttpContext;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Uploads objects in parts, for the console. So the size of an object does not depend on the memory for requests. */
public final class UploadRoutes {
  private static final long PART_BYTES = ObjectStore.UPLOAD_LIMITS.minPartBytes();
  private static final int MAX_PARTS = 1000;
  private static final Pattern CONTENT_TYPE = Pattern.compile("[!-~][ -~]{0,254}");
  private static final Pattern ID = Pattern.compile("[0-9]{1,18}");

  private record Begun(String id, long partBytes, int maxParts) {}

  private final BlockingCalls<ObjectStore> calls;
  private final Bodies bodies;

  /** {@code store} is empty if the file store is off. */
  public UploadRoutes(Optional<ObjectStore> store, HttpContext http) {
    calls = new BlockingCalls<>(store, ObjectStore::awaitStart);
    bodies = http.bodies();
  }

  public List<Route> routes() {
    return List.of(
        Route.post("/v1/files/buckets/{bucket}/uploads", RequiredPermission.WRITE, this::begin),
        Route.put("/v1/files/buckets/{bucket}/uploads/{upload}", RequiredPermission.WRITE, this::putPart),
        Route.post("/v1/files/buckets/{bucket}/uploads/{upload}", RequiredPermission.WRITE, this::complete),
        Route.delete("/v1/files/buckets/{bucket}/uploads/{upload}", RequiredPermission.WRITE, this::abort));
  }

  private CompletionStage<Response> begin(Call call) {
    QueryParameters query = call.query("key", "type");
    ObjectName name = ObjectNames.writable(call, query);
    SortedMap<String, String> headers = new TreeMap<>();
    query.string("type").ifPresent(type -> headers.put("content-type", checkedType(type)));
    return calls.change(store ->
        new Begun(Long.toString(store.createUpload(name, headers, UploadTraits.NONE).id()), PART_BYTES, MAX_PARTS));
  }

  /** The S3 port sends it as a header. */
  private static String checkedType(String type) {
    if (!CONTENT_TYPE.matcher(type).matches()) {
      throw Problem.badRequest("query parameter type: must be 1 to 255 printable characters of ASCII").refused();
    }
    return type;
  }

  private CompletionStage<Response> putPart(Call call) {
    QueryParameters query = call.query("key", "part");
    ObjectName name = ObjectNames.writable(call, query);
    long id = idOf(call);
    int number = (int) query.number("part", 1, MAX_PARTS)
        .orElseThrow(() -> Problem.badRequest("query parameter part: must be given").refused());
    return bodies.read(call.request(), "part", PART_BYTES, bytes -> calls.change(store -> {
      try (Draft draft = store.draft(bytes.length)) {
        draft.write(bytes, 0, bytes.length);
        return Map.of("etag", store.putPart(name, id, number, draft, Optional.empty()).etag());
      }
    }));
  }

  /** Without an ETag, it replaces no object. */
  private CompletionStage<Response> complete(Call call) {
    QueryParameters query = call.query("key", "etag");
    ObjectName name = ObjectNames.writable(call, query);
    long id = idOf(call);
    Condition condition = ObjectNames.replacementCondition(query);
    return bodies.readFields(call, List.of("parts"), body -> {
      List<String> etags = body.strings("parts", true);
      if (etags.isEmpty() || etags.size() > MAX_PARTS) {
        throw body.refused("parts", "must have 1 to %d ETags".formatted(MAX_PARTS));
      }
      List<NamespaceCommand.PartTag> parts =
          IntStream.range(0, etags.size()).mapToObj(i -> new NamespaceCommand.PartTag(i + 1, etags.get(i))).toList();
      return calls.change(store ->
          Map.of("etag", store.completeUpload(name, id, parts, Optional.empty(), condition).info().etag()));
    });
  }

  private CompletionStage<Response> abort(Call call) {
    ObjectName name = ObjectNames.writable(call, call.query("key"));
    long id = idOf(call);
    return calls.change(store -> {
      store.abortUpload(name, id);
      return Map.of("aborted", true);
    });
  }

  private static long idOf(Call call) {
    String id = call.text("upload");
    if (!ID.matcher(id).matches()) {
      throw Problem.badRequest("upload: must be the id of an upload, not '%s'".formatted(id)).refused();
    }
    return Long.parseLong(id);
  }
}
