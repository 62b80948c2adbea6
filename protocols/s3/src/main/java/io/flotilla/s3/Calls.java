package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.rules.BucketSetting.SettingKind;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.XmlWriter;
import java.io.IOException;

/** Gives each call to the method that serves it. Thread-safe. */
final class Calls {
  private final BucketCalls buckets;
  private final SettingCalls settings;
  private final AclCalls acls;
  private final ListCalls listings;
  private final ReadCalls reads;
  private final AttributesCall attributes;
  private final TraitCalls traits;
  private final WriteCalls writes;
  private final DeleteCalls deletions;
  private final UploadCalls uploads;
  private final AppendCall appends;
  private final RenameCall renames;
  private final SnapshotCall snapshots;

  Calls(ObjectStore store) {
    buckets = new BucketCalls(store);
    settings = new SettingCalls(store);
    acls = new AclCalls(store);
    listings = new ListCalls(store);
    reads = new ReadCalls(store);
    attributes = new AttributesCall(store);
    traits = new TraitCalls(store);
    writes = new WriteCalls(store);
    deletions = new DeleteCalls(store);
    uploads = new UploadCalls(store);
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
      case GET_BUCKET_LOCATION -> reply.xml(buckets.ifSeen(request, XmlWriter.of("LocationConstraint")));
      case PUT_BUCKET_CORS -> settings.putCors(request, reply);
      case GET_BUCKET_CORS -> reply.xml(settings.cors(request));
      case DELETE_BUCKET_CORS -> settings.delete(request, reply, SettingKind.CORS);
      case PUT_BUCKET_POLICY -> settings.putPolicy(request, reply);
      case GET_BUCKET_POLICY -> settings.policy(request, reply);
      case GET_BUCKET_POLICY_STATUS -> reply.xml(settings.policyStatus(request));
      case DELETE_BUCKET_POLICY -> settings.delete(request, reply, SettingKind.PUBLIC_ACCESS);
      case PUT_BUCKET_TAGGING -> settings.putTags(request, reply);
      case GET_BUCKET_TAGGING -> reply.xml(settings.tags(request));
      case DELETE_BUCKET_TAGGING -> settings.delete(request, reply, SettingKind.TAGS);
      case PUT_BUCKET_LIFECYCLE -> settings.putLifecycle(request, reply);
      case GET_BUCKET_LIFECYCLE -> reply.xml(settings.lifecycle(request, reply));
      case DELETE_BUCKET_LIFECYCLE -> settings.delete(request, reply, SettingKind.LIFECYCLE);
      case PUT_BUCKET_VERSIONING -> settings.putVersioning(request, reply);
      case GET_BUCKET_VERSIONING -> reply.xml(settings.versioning(request));
      case PUT_OBJECT_LOCK_CONFIGURATION -> settings.putObjectLock(request, reply);
      case GET_OBJECT_LOCK_CONFIGURATION -> reply.xml(settings.objectLock(request));
      case LIST_OBJECTS -> reply.xml(listings.withMarker(request));
      case LIST_OBJECTS_V2 -> reply.xml(listings.withToken(request));
      case LIST_OBJECT_VERSIONS -> reply.xml(listings.versions(request));
      case LIST_MULTIPART_UPLOADS -> reply.xml(listings.uploads(request));
      case GET_OBJECT, HEAD_OBJECT -> reads.get(request, reply, call == S3Call.GET_OBJECT);
      case GET_OBJECT_ATTRIBUTES -> attributes.get(request, reply);
      case PUT_OBJECT -> writes.put(request, reply);
      case COPY_OBJECT -> reply.xml(writes.copy(request, reply));
      case DELETE_OBJECT -> deletions.delete(request, reply);
      case DELETE_OBJECTS -> reply.xml(deletions.deleteAll(request));
      case PUT_OBJECT_TAGGING -> traits.putTags(request, reply);
      case GET_OBJECT_TAGGING -> reply.xml(traits.tags(request, reply));
      case DELETE_OBJECT_TAGGING -> traits.deleteTags(request, reply);
      case PUT_OBJECT_RETENTION -> traits.putRetention(request, reply);
      case GET_OBJECT_RETENTION -> reply.xml(traits.retention(request, reply));
      case PUT_OBJECT_LEGAL_HOLD -> traits.putLegalHold(request, reply);
      case GET_OBJECT_LEGAL_HOLD -> reply.xml(traits.legalHold(request, reply));
      case APPEND_OBJECT -> appends.append(request, reply);
      case RENAME_OBJECT -> renames.rename(request, reply);
      case SNAPSHOT_FOLDER -> reply.xml(snapshots.snapshot(request));
      case GET_EXTENSIONS -> reply.xml(buckets.ifExists(request, XmlWriter.of("FlotillaExtensions")));
      case CREATE_MULTIPART_UPLOAD -> reply.xml(uploads.create(request, reply));
      case UPLOAD_PART -> uploads.putPart(request, reply);
      case UPLOAD_PART_COPY -> reply.xml(uploads.copyPart(request, reply));
      case LIST_PARTS -> reply.xml(uploads.listParts(request));
      case COMPLETE_MULTIPART_UPLOAD -> reply.xml(uploads.complete(request, reply));
      case ABORT_MULTIPART_UPLOAD -> uploads.abort(request, reply);
      // Clients ask for these features routinely. The answers are those of AWS for a feature that is not in use.
      case GET_BUCKET_REQUEST_PAYMENT ->
          reply.xml(buckets.ifExists(request, XmlWriter.of("RequestPaymentConfiguration").add("Payer", "BucketOwner")));
      case GET_BUCKET_ACL -> reply.xml(buckets.ifExists(request, Elements.privateAcl()));
      case GET_OBJECT_ACL -> reply.xml(reads.ifExists(request, reply, Elements.privateAcl()));
      case PUT_BUCKET_ACL -> acls.putOfBucket(request, reply);
      case PUT_OBJECT_ACL -> acls.putOfObject(request, reply);
      case GET_BUCKET_ACCELERATE_CONFIGURATION -> reply.xml(buckets.ifExists(request, XmlWriter.of("AccelerateConfiguration")));
      case GET_BUCKET_LOGGING -> reply.xml(buckets.ifExists(request, XmlWriter.of("BucketLoggingStatus")));
      case GET_BUCKET_NOTIFICATION_CONFIGURATION -> reply.xml(buckets.ifExists(request, XmlWriter.of("NotificationConfiguration")));
      case GET_BUCKET_ENCRYPTION -> throw buckets.lacks(request, S3Error.SERVER_SIDE_ENCRYPTION_CONFIGURATION_NOT_FOUND, "encryption");
      case GET_BUCKET_OWNERSHIP_CONTROLS -> throw buckets.lacks(request, S3Error.OWNERSHIP_CONTROLS_NOT_FOUND, "ownership controls");
      case GET_BUCKET_REPLICATION -> throw buckets.lacks(request, S3Error.REPLICATION_CONFIGURATION_NOT_FOUND, "replication rules");
      case GET_BUCKET_WEBSITE -> throw buckets.lacks(request, S3Error.NO_SUCH_WEBSITE_CONFIGURATION, "website");
      case GET_PUBLIC_ACCESS_BLOCK ->
          throw buckets.lacks(request, S3Error.NO_SUCH_PUBLIC_ACCESS_BLOCK_CONFIGURATION, "public access block");
      case DELETE_BUCKET_ENCRYPTION, DELETE_BUCKET_OWNERSHIP_CONTROLS, DELETE_BUCKET_REPLICATION, DELETE_BUCKET_WEBSITE,
          DELETE_PUBLIC_ACCESS_BLOCK -> buckets.deleteMissingSetting(request, reply);
      case POST_OBJECT, PREFLIGHT ->
          throw new IllegalArgumentException("the handler serves %s, whose head is not signed".formatted(call));
    }
  }
}
