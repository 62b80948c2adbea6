package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.TableQuery;
import io.flotilla.files.namespace.TableReply;
import io.flotilla.s3.wire.S3Dates;
import io.flotilla.s3.wire.S3Error;
import java.time.Instant;

/** Finds the version that a read names, and adds its id to the response. */
final class WantedVersion {
  private WantedVersion() {}

  static TableReply.FoundVersion find(S3Request request, ObjectStore store, S3Reply reply) {
    return find(request, store, 0, 0, reply);
  }

  /** Only for a caller with the permission to read. */
  static TableReply.FoundVersion find(S3Request request, ObjectStore store, int skippedParts, int maxParts, S3Reply reply) {
    TableQuery.GetVersion query =
        new TableQuery.GetVersion(request.access().readableObject(), request.versionId(), skippedParts, maxParts);
    return objectIn(store.versions().find(query), query, reply);
  }

  /** Also for any caller, if the object is public. */
  static TableReply.FoundVersion findOrPublic(S3Request request, ObjectStore store, int skippedParts, int maxParts,
      S3Reply reply) {
    ObjectName name = S3Names.object(request.target().bucket(), request.target().key());
    TableQuery.GetVersion query = new TableQuery.GetVersion(name, request.versionId(), skippedParts, maxParts);
    return objectIn(request.access().find(query, store), query, reply);
  }

  private static TableReply.FoundVersion objectIn(TableReply.Lookup lookup, TableQuery.GetVersion query, S3Reply reply) {
    return switch (lookup) {
      case TableReply.FoundVersion found -> {
        found.id().ifPresent(id -> reply.add(TraitHeaders.VERSION, id));
        yield found;
      }
      case TableReply.FoundMarker(var id, long modifiedMillis) -> {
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
