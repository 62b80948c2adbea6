package io.flotilla.files.namespace;

import io.flotilla.files.namespace.NamespaceReply.ListedObject;
import io.flotilla.files.namespace.NamespaceReply.ListedVersion;
import io.flotilla.files.namespace.Version.StoredVersion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** The queries that walk over the objects or the versions of a bucket. */
record Listings(Buckets buckets, Versions versions) {
  private static final int SEARCHED_PER_PAGE = 5_000;

  NamespaceReply objects(Listing listing) {
    long top = buckets.folderToUse(listing.bucket());
    Page<ListedObject> page = Page.of(listing, KeyBytes.after(KeyBytes.of(listing.after())), from ->
        versions.current.ceiling(top, from).map(row -> itemOf(row.key(), row.value())));
    return new NamespaceReply.ObjectPage(page.items(), page.commonPrefixes(), page.next());
  }

  private static Page.Item<ListedObject> itemOf(byte[] keyBytes, StoredVersion object) {
    String key = KeyBytes.text(keyBytes);
    return new Page.Item<>(keyBytes, key, listed(key, object));
  }

  /** A delete marker has no bytes and no ETag. */
  private static ListedObject listed(String key, Version version) {
    return version instanceof StoredVersion object
        ? new ListedObject(key, object.sequence(), object.info().sizeBytes(), object.modifiedMillis(), object.info().etag())
        : new ListedObject(key, version.sequence(), 0, version.modifiedMillis(), "");
  }

  NamespaceReply versions(NamespaceQuery.ListVersions query) {
    long top = buckets.folderToUse(query.listing().bucket());
    Page<ListedVersion> page = Page.of(query.listing(), startOf(top, query), from -> versions.ceiling(top, from).map(placed -> {
      Version version = placed.kept().version();
      return new Page.Item<>(placed.position(), placed.key(), new ListedVersion(listed(placed.key(), version), version.id(),
          placed.kept().isCurrent(), version instanceof Version.DeleteMarker));
    }));
    return new NamespaceReply.VersionPage(page.items(), page.commonPrefixes(), page.next());
  }

  /**
   * A client may send the id null instead of {@link ListedVersion#place}. If that version has gone, its place is
   * unknown. The key then begins again, which leaves nothing out.
   */
  private byte[] startOf(long top, NamespaceQuery.ListVersions query) {
    String key = query.listing().after();
    long sequence = query.afterId().map(id -> !id.isNull() ? id.number()
        : versions.find(top, key, query.afterId()).map(kept -> kept.version().sequence()).orElse(Long.MAX_VALUE))
            .orElse(0L);
    return KeyBytes.after(Versions.positionOf(key, sequence));
  }

  /** Pieces do not know their names, so this reads all versions, a page at a time. A page ends with a whole key. */
  NamespaceReply owners(NamespaceQuery.ListOwners query) {
    long top = buckets.folderOf(query.bucket());
    Set<Piece> wanted = Set.copyOf(query.pieces());
    SequencedMap<String, ListedObject> owners = new LinkedHashMap<>();
    String last = query.after();
    Optional<Versions.Placed> next = versions.ceiling(top, Versions.positionOf(last, 0));
    for (int searched = 0; next.isPresent(); searched++) {
      Versions.Placed placed = next.get();
      boolean isFull = searched >= SEARCHED_PER_PAGE || owners.size() >= Page.MAX_KEY_BYTES / ObjectName.MAX_KEY_BYTES;
      if (isFull && !placed.key().equals(last)) {
        return new NamespaceReply.ObjectPage(List.copyOf(owners.values()), List.of(), Optional.of(last));
      }
      if (placed.kept().version().pieces().stream().anyMatch(wanted::contains)) {
        owners.putIfAbsent(placed.key(), listed(placed.key(), placed.kept().version()));
      }
      last = placed.key();
      next = versions.ceiling(top, KeyBytes.after(placed.position()));
    }
    return new NamespaceReply.ObjectPage(List.copyOf(owners.values()), List.of(), Optional.empty());
  }
}
