package io.flotilla.http.files;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Listing;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectInfo;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.StoredObject;
import io.flotilla.http.Call;
import io.flotilla.http.QueryParameters;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.s3.S3Permissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Shows buckets, folders and the details of objects, by the same permissions as the S3 port. */
public final class BucketRoutes {
  private static final int DEFAULT_ITEMS = 100;

  private record BucketJson(String name, long createdMillis) {}

  private record BucketsJson(List<BucketJson> buckets) {}

  private record ListedJson(String key, long sizeBytes, long modifiedMillis) {}

  private record FolderJson(List<String> folders, List<ListedJson> objects, Optional<String> next) {}

  private record ObjectJson(String key, long sizeBytes, long modifiedMillis, String etag, int pieces,
      Map<String, String> checksums, Map<String, String> headers) {}

  private final BlockingCalls<ObjectStore> calls;

  /** {@code store} is empty if the file store is off. */
  public BucketRoutes(Optional<ObjectStore> store) {
    calls = new BlockingCalls<>(store);
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/files/buckets", RequiredPermission.READ, this::buckets),
        Route.get("/v1/files/buckets/{bucket}", RequiredPermission.READ, this::folder),
        Route.get("/v1/files/buckets/{bucket}/object", RequiredPermission.READ, this::object));
  }

  private CompletionStage<Response> buckets(Call call) {
    call.query();
    S3Permissions permissions = new S3Permissions(call.caller().permissions());
    return calls.answer(call.reads(), store -> new BucketsJson(store.buckets().stream().filter(bucket -> permissions.maySee(bucket.name()))
        .map(bucket -> new BucketJson(bucket.name(), bucket.createdMillis())).toList()));
  }

  private CompletionStage<Response> folder(Call call) {
    QueryParameters query = call.query("prefix", "after", "limit");
    String prefix = ObjectNames.keyIn(query, "prefix");
    Listing listing = new Listing(ObjectNames.readableBucket(call, prefix), prefix, "/",
        ObjectNames.keyIn(query, "after"), (int) query.number("limit", 1, Listing.MAX_ITEMS).orElse(DEFAULT_ITEMS));
    return calls.answer(call.reads(), store -> {
      NamespaceReply.ObjectPage page = store.list(listing);
      List<ListedJson> objects = page.objects().stream()
          .map(object -> new ListedJson(object.key(), object.sizeBytes(), object.modifiedMillis())).toList();
      return new FolderJson(page.commonPrefixes(), objects, page.next());
    });
  }

  private CompletionStage<Response> object(Call call) {
    ObjectName name = ObjectNames.readable(call, call.query("key"));
    return calls.answer(call.reads(), store -> {
      StoredObject object = store.find(name).object();
      ObjectInfo info = object.info();
      return new ObjectJson(name.key(), info.sizeBytes(), info.modifiedMillis(), info.etag(), object.pieces().size(),
          info.checksum().map(sum -> Map.of(sum.algorithm(), sum.value())).orElse(Map.of()), info.headers());
    });
  }
}
