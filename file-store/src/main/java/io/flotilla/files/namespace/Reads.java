package io.flotilla.files.namespace;

import io.flotilla.files.namespace.History.KeptVersion;
import io.flotilla.files.namespace.Version.DeleteMarker;
import io.flotilla.files.namespace.Version.StoredVersion;
import io.flotilla.files.rules.Lifecycle;
import io.flotilla.files.rules.VersionId;
import java.util.List;
import java.util.Optional;

/** The queries for one object. */
record Reads(Buckets buckets, Versions versions, Settings settings, Chunks chunks) {
  /** A reader asks for further chunks when it reaches them. */
  private static final int CHUNKS_WITH_OBJECT = 16;

  StoredVersion object(ObjectName name) {
    return versions.current.find(buckets.folderOf(name.bucket()), name.key()).orElseThrow(() -> Buckets.missing(name));
  }

  KeptVersion version(ObjectName name, Optional<VersionId> id) {
    return versions.find(buckets.folderOf(name.bucket()), name.key(), id).orElseThrow(() ->
        id.isEmpty() ? Buckets.missing(name) : Refusal.NO_SUCH_VERSION.because("%s has no version %s", name, id.get()));
  }

  NamespaceReply.Found found(StoredVersion object) {
    return new NamespaceReply.Found(object.object(),
        object.pieces().stream().map(Piece::chunk).distinct().limit(CHUNKS_WITH_OBJECT)
        .flatMap(id -> chunks.find(id).stream()).toList());
  }

  NamespaceReply.Found get(ObjectName name) {
    long _ = buckets.folderToUse(name.bucket());
    return found(object(name));
  }

  NamespaceReply.Lookup get(NamespaceQuery.GetVersion query) {
    long top = buckets.folderToUse(query.name().bucket());
    KeptVersion kept = version(query.name(), query.id());
    return switch (kept.version()) {
      case DeleteMarker marker -> new NamespaceReply.FoundMarker(marker.id(), marker.modifiedMillis());
      case StoredVersion object ->
          new NamespaceReply.FoundVersion(found(object), settings.versioning(top).map(_ -> object.id()),
          object.traits(), expiryOf(top, query.name().key(), object).filter(_ -> kept.isCurrent()), partsOf(object, query));
    };
  }

  private static NamespaceReply.PartRange partsOf(StoredVersion object, NamespaceQuery.GetVersion query) {
    List<PartSummary> parts = object.parts();
    int first = Math.clamp(query.skippedParts(), 0, parts.size());
    int end = Math.min(parts.size(), first + Math.clamp(query.maxParts(), 0, Listing.MAX_ITEMS));
    long offset = parts.subList(0, first).stream().mapToLong(PartSummary::sizeBytes).sum();
    return new NamespaceReply.PartRange(parts.size(), offset, parts.subList(first, end));
  }

  Optional<Lifecycle.Expiry> expiryOf(long top, String key, StoredVersion object) {
    return settings.lifecycle(top).flatMap(rules -> rules.expiryOf(subjectOf(key, object), object.createdMillis()));
  }

  static Lifecycle.Subject subjectOf(String key, Version version) {
    return switch (version) {
      case DeleteMarker _ -> Lifecycle.Subject.named(key);
      case StoredVersion object ->
          new Lifecycle.Subject(key, Optional.of(object.info().sizeBytes()), object.traits().tags());
    };
  }
}
