package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.s3.wire.S3Dates;
import io.flotilla.s3.wire.S3Error;
import java.time.Instant;

/** Finds the version that a read names, and adds its id to the response. */
final class WantedVersion {
  private WantedVersion() {}

  static NamespaceReply.FoundVersion find(S3Request request, ObjectStore store, S3Reply reply) {
    return find(request, store, 0, 0, reply);
  }

  /** Only for a caller with the permission to read. */
  static NamespaceReply.FoundVersion find(S3Request request, ObjectStore store, int skippedParts, int maxParts, S3Reply reply) {
    NamespaceQuery.GetVersion query =
        new NamespaceQuery.GetVersion(request.access().readableObject(), request.versionId(), skippedParts, maxParts);
    return objectIn(store.versions().find(query), query, reply);
  }

  /** Also for any caller, if the object is public. */
  static NamespaceReply.FoundVersion findOrPublic(S3Request request, ObjectStore store, int skippedParts, int maxParts,
      S3Reply reply) {
    ObjectName name = S3Names.object(request.target().bucket(), request.target().key());
    NamespaceQuery.GetVersion query = new NamespaceQuery.GetVersion(name, request.versionId(), skippedParts, maxParts);
    return objectIn(request.access().find(query, store), query, reply);
  }

  private static NamespaceReply.FoundVersion objectIn(NamespaceReply.Lookup lookup, NamespaceQuery.GetVersion query, S3Reply reply) {
    return switch (lookup) {
      case NamespaceReply.FoundVersion found -> {
        found.id().ifPresent(id -> reply.add(TraitHeaders.VERSION, id));
        yield found;
      }
      case NamespaceReply.FoundMarker(var id, long modifiedMillis) -> {
        reply.add(TraitHeaders.VERSION, id);
        reply.add(TraitHeaders.MARKER, true);
        if (query.id().isEmpty()) {
          throw S3Error.NO_SUCH_KEY.because(query.name() + " was deleted");
        }
        reply.add("Last-Modified", S3Dates.forHeader(Instant.ofEpochMilli(modifiedMillis)));
        reply.add("Allow", "DELETE");
        throw S3Error.METHOD_NOT_ALLOWED.because("This version of %s is a delete marker".formatted(query.name()));
      }
    };
  }
}
