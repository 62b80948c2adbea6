package io.flotilla.http.files;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Listing;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectInfo;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.StoredObject;
import io.flotilla.files.rules.Traits;
import io.flotilla.files.rules.VersionId;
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

  private record ListedJson(String key, long sizeBytes, long modifiedMillis) {
    static ListedJson of(NamespaceReply.ListedObject object) {
      return new ListedJson(object.key(), object.sizeBytes(), object.modifiedMillis());
    }
  }

  private record FolderJson(List<String> folders, List<ListedJson> objects, Optional<String> next) {}

  private record RetentionJson(String mode, long untilMillis) {}

  private record ObjectJson(String key, long sizeBytes, long modifiedMillis, String etag, int pieces,
      Map<String, String> checksums, Map<String, String> headers, Optional<String> version, Map<String, String> tags,
      Optional<RetentionJson> retention, boolean legalHold) {}

  private final BlockingCalls<ObjectStore> calls;

  /** {@code store} is empty if the file store is off. */
  public BucketRoutes(Optional<ObjectStore> store) {
    calls = new BlockingCalls<>(store, ObjectStore::awaitStart);
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/files/buckets", RequiredPermission.READ, this::buckets),
        Route.get("/v1/files/buckets/{bucket}", RequiredPermission.READ, this::folder),
        Route.get("/v1/files/buckets/{bucket}/deleted", RequiredPermission.READ, this::deleted),
        Route.get("/v1/files/buckets/{bucket}/settings", RequiredPermission.READ, this::settings),
        Route.get("/v1/files/buckets/{bucket}/object", RequiredPermission.READ, this::object));
  }

  private CompletionStage<Response> buckets(Call call) {
    call.query();
    S3Permissions permissions = new S3Permissions(call.caller().permissions());
    return calls.answer(call.reads(), store -> new BucketsJson(store.buckets().stream().filter(bucket -> permissions.maySee(bucket.name()))
        .map(bucket -> new BucketJson(bucket.name(), bucket.createdMillis())).toList()));
  }

  private CompletionStage<Response> folder(Call call) {
    Listing listing = listingOf(call, ObjectName.MAX_KEY_BYTES);
    return calls.answer(call.reads(), store -> {
      NamespaceReply.ObjectPage page = store.list(listing);
      return new FolderJson(page.commonPrefixes(), page.objects().stream().map(ListedJson::of).toList(), page.next());
    });
  }

  private CompletionStage<Response> deleted(Call call) {
    Listing folder = listingOf(call, DeletedObjects.MAX_CURSOR_BYTES);
    return calls.answer(call.reads(), store -> {
      DeletedObjects page = DeletedObjects.pageOf(folder, listing -> store.versions().list(listing, Optional.empty()));
      return new FolderJson(page.folders(), page.objects().stream().map(ListedJson::of).toList(), page.next());
    });
  }

  private static Listing listingOf(Call call, int maxCursorBytes) {
    QueryParameters query = call.query("prefix", "after", "limit");
    String prefix = ObjectNames.keyIn(query, "prefix");
    return new Listing(ObjectNames.readableBucket(call, prefix), prefix, "/",
        ObjectNames.textIn(query, "after", maxCursorBytes), (int) query.number("limit", 1, Listing.MAX_ITEMS).orElse(DEFAULT_ITEMS));
  }

  private CompletionStage<Response> settings(Call call) {
    call.query();
    String bucket = ObjectNames.visibleBucket(call);
    return calls.answer(call.reads(), store -> BucketSettingsJson.read(store, bucket));
  }

  private CompletionStage<Response> object(Call call) {
    QueryParameters query = call.query("key", "version");
    ObjectName name = ObjectNames.readable(call, query);
    Optional<VersionId> id = WantedVersions.idIn(query, "version");
    return calls.answer(call.reads(), store -> {
      NamespaceReply.FoundVersion version = WantedVersions.find(store, name, id);
      StoredObject object = version.found().object();
      Traits traits = version.traits();
      ObjectInfo info = object.info();
      return new ObjectJson(name.key(), info.sizeBytes(), info.modifiedMillis(), info.etag(), object.pieces().size(),
          info.checksum().map(sum -> Map.of(sum.algorithm(), sum.value())).orElse(Map.of()), info.headers(),
          version.id().map(VersionId::toString), traits.tags(),
          traits.retention().map(period -> new RetentionJson(period.mode().name(), period.untilMillis())),
          traits.legalHold().orElse(false));
    });
  }
}
