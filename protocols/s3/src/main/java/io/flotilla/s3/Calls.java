package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.XmlWriter;
import java.io.IOException;

/** Gives each call to the method that serves it. Thread-safe. */
final class Calls {
  private final BucketCalls buckets;
  private final ListCalls listings;
  private final ReadCalls reads;
  private final WriteCalls writes;
  private final UploadCalls uploads;
  private final AppendCall appends;
  private final RenameCall renames;
  private final SnapshotCall snapshots;

  Calls(ObjectStore store) {
    buckets = new BucketCalls(store);
    listings = new ListCalls(store);
    reads = new ReadCalls(store);
    writes = new WriteCalls(store);
    uploads = new UploadCalls(store, UploadCalls.copyQuota(store.bufferBytes(), Quota.USUAL_WAIT));
    appends = new AppendCall(store);
    renames = new RenameCall(store);
    snapshots = new SnapshotCall(store);
  }

  void serve(S3Call call, S3Request request, S3Reply reply) throws IOException {
    switch (call) {
      case LIST_BUCKETS -> reply.xml(buckets.list(request));
      case CREATE_BUCKET -> buckets.create(request, reply);
      case HEAD_BUCKET -> buckets.head(request, reply);
      case DELETE_BUCKET -> buckets.delete(request, reply);

      case LIST_OBJECTS -> reply.xml(listings.withMarker(request));
      case LIST_OBJECTS_V2 -> reply.xml(listings.withToken(request));
      case LIST_OBJECT_VERSIONS -> reply.xml(listings.versions(request));
      case LIST_MULTIPART_UPLOADS -> reply.xml(listings.uploads(request));

      case GET_OBJECT, HEAD_OBJECT -> reads.get(request, reply, call == S3Call.GET_OBJECT);
      case PUT_OBJECT -> writes.put(request, reply);
      case COPY_OBJECT -> reply.xml(writes.copy(request));
      case DELETE_OBJECT -> writes.delete(request, reply);
      case DELETE_OBJECTS -> reply.xml(writes.deleteAll(request));

      case APPEND_OBJECT -> appends.append(request, reply);
      case RENAME_OBJECT -> renames.rename(request, reply);
      case SNAPSHOT_FOLDER -> reply.xml(snapshots.snapshot(request));
      case GET_EXTENSIONS -> reply.xml(buckets.ifExists(request, XmlWriter.of("FlotillaExtensions")));

      case CREATE_MULTIPART_UPLOAD -> reply.xml(uploads.create(request));
      case UPLOAD_PART -> uploads.putPart(request, reply);
      case UPLOAD_PART_COPY -> reply.xml(uploads.copyPart(request));
      case LIST_PARTS -> reply.xml(uploads.listParts(request));
      case COMPLETE_MULTIPART_UPLOAD -> reply.xml(uploads.complete(request));
      case ABORT_MULTIPART_UPLOAD -> uploads.abort(request, reply);

      // Clients ask for these features routinely. The answers are those of AWS for a feature that is not in use.
      case GET_BUCKET_LOCATION -> reply.xml(buckets.ifExists(request, XmlWriter.of("LocationConstraint")));
      case GET_BUCKET_VERSIONING -> reply.xml(buckets.ifExists(request, XmlWriter.of("VersioningConfiguration")));
      case GET_BUCKET_REQUEST_PAYMENT ->
          reply.xml(buckets.ifExists(request, XmlWriter.of("RequestPaymentConfiguration").add("Payer", "BucketOwner")));
      case GET_BUCKET_ACL -> reply.xml(buckets.ifExists(request, Elements.privateAcl()));
      case GET_BUCKET_TAGGING -> throw buckets.lacks(request, "tags", S3Error.NO_SUCH_TAG_SET);
      case GET_BUCKET_POLICY -> throw buckets.lacks(request, "policy", S3Error.NO_SUCH_BUCKET_POLICY);
      case GET_BUCKET_CORS -> throw buckets.lacks(request, "CORS rules", S3Error.NO_SUCH_CORS_CONFIGURATION);
      case GET_BUCKET_LIFECYCLE -> throw buckets.lacks(request, "lifecycle rules", S3Error.NO_SUCH_LIFECYCLE_CONFIGURATION);
      case GET_OBJECT_ACL -> reply.xml(reads.ifExists(request, Elements.privateAcl()));
      case GET_OBJECT_TAGGING -> reply.xml(reads.ifExists(request, XmlWriter.of("Tagging").begin("TagSet")));
    }
  }
}
