package io.flotilla.files.namespace;

import io.flotilla.files.rules.PublicAccess;

/**
 * Answers a stranger. The policy and the data are read in one step. Otherwise a slow request could get an object that
 * was written after the policy had been removed.
 */
record PublicReads(Buckets buckets, Settings settings, Reads reads, Listings listings) {
  NamespaceReply answer(NamespaceQuery query) {
    return switch (query) {
      case NamespaceQuery.GetVersion get -> get(get);
      case NamespaceQuery.ListObjects(var listing) -> {
        require(accessTo(listing.bucket()).mayList(listing.prefix()));
        yield listings.objects(listing);
      }
      case NamespaceQuery.GetBucket(var bucket) -> {
        require(accessTo(bucket).maySeeBucket());
        yield buckets.describe(bucket);
      }
      default -> throw refusal(); // A new query is private.
    };
  }

  /** As at AWS, only a stranger who may list learns that a key is missing. */
  private NamespaceReply get(NamespaceQuery.GetVersion query) {
    ObjectName name = query.name();
    PublicAccess access = accessTo(name.bucket());
    require(query.id().isEmpty() && access.mayRead(name.key()));
    long _ = buckets.folderToUse(name.bucket());
    if (buckets.refusalOf(name, new Condition.IfPresent()).isPresent()) {
      throw access.mayListKey(name.key()) ? Buckets.missing(name) : refusal();
    }
    NamespaceReply.Lookup found = reads.get(query);
    return found instanceof NamespaceReply.FoundVersion version ? version.withoutTraits() : found;
  }

  private PublicAccess accessTo(String bucket) {
    return buckets.findFolder(bucket).flatMap(settings::publicAccess).orElseThrow(PublicReads::refusal);
  }

  private static void require(boolean isPublic) {
    if (!isPublic) {
      throw refusal();
    }
  }

  private static StoreException refusal() {
    return Refusal.NOT_PUBLIC.because("no policy makes this public");
  }
}
