package io.flotilla.http.files;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.Listing;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.rules.VersionId;
import io.flotilla.http.Call;
import io.flotilla.http.Problem;
import io.flotilla.http.QueryParameters;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Lists and restores object versions, for the console. */
public final class VersionRoutes {
  private static final int MAX_VERSIONS = 100;

  private record VersionJson(String version, long sizeBytes, long modifiedMillis, boolean current, boolean deleteMarker) {
    static VersionJson of(NamespaceReply.ListedVersion listed) {
      return new VersionJson(listed.id().toString(), listed.object().sizeBytes(), listed.object().modifiedMillis(),
          listed.isCurrent(), listed.isMarker());
    }
  }

  private record VersionsJson(List<VersionJson> versions, Optional<String> next) {}

  private record RestoredJson(String version, String etag) {}

  private final BlockingCalls<ObjectStore> calls;

  /** {@code store} is empty if the file store is disabled. */
  public VersionRoutes(Optional<ObjectStore> store) {
    calls = new BlockingCalls<>(store, ObjectStore::awaitStart);
  }

  public List<Route> routes() {
    return List.of(
        Route.get("/v1/files/buckets/{bucket}/versions", RequiredPermission.READ, this::versions),
        Route.post("/v1/files/buckets/{bucket}/versions", RequiredPermission.WRITE, this::restore));
  }

  private CompletionStage<Response> versions(Call call) {
    QueryParameters query = call.query("key", "after", "limit");
    ObjectName name = ObjectNames.readable(call, query);
    Optional<VersionId> after = WantedVersions.idIn(query, "after");
    int limit = (int) query.number("limit", 1, MAX_VERSIONS).orElse(MAX_VERSIONS);
    // The additional item shows whether the key has more versions.
    Listing listing = new Listing(name.bucket(), name.key(), "", after.isPresent() ? name.key() : "", limit + 1);
    return calls.answer(call.reads(), store -> pageOf(store.versions().list(listing, after), name.key(), limit));
  }

  /** The listing is by prefix, so longer keys can follow the versions of this one. */
  private static VersionsJson pageOf(NamespaceReply.VersionPage page, String key, int limit) {
    List<NamespaceReply.ListedVersion> ofKey =
        page.versions().stream().filter(version -> version.object().key().equals(key)).toList();
    List<NamespaceReply.ListedVersion> shown = ofKey.subList(0, Math.min(limit, ofKey.size()));
    boolean hasMore = ofKey.size() > limit || page.next().equals(Optional.of(key));
    return new VersionsJson(shown.stream().map(VersionJson::of).toList(),
        hasMore ? Optional.of(shown.getLast().place().toString()) : Optional.empty());
  }

  private CompletionStage<Response> restore(Call call) {
    QueryParameters query = call.query("key", "version", "etag");
    ObjectName name = ObjectNames.writable(call, query);
    VersionId id = WantedVersions.idIn(query, "version")
        .orElseThrow(() -> Problem.badRequest("query parameter version: must be given").refused());
    Condition condition = ObjectNames.replacementCondition(query);
    return calls.change(store -> {
      NamespaceReply.FoundVersion old = WantedVersions.find(store, name, Optional.of(id));
      NamespaceReply.Stored stored = store.versions().restore(name, old, condition);
      return new RestoredJson(stored.id().toString(), stored.info().etag());
    });
  }
}
