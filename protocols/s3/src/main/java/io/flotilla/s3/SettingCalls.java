package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.BucketSetting.SettingKind;
import io.flotilla.files.rules.Cors;
import io.flotilla.files.rules.Lifecycle;
import io.flotilla.files.rules.PublicAccess;
import io.flotilla.s3.documents.CorsDocument;
import io.flotilla.s3.documents.LifecycleDocument;
import io.flotilla.s3.documents.LockDocuments;
import io.flotilla.s3.documents.PolicyDocument;
import io.flotilla.s3.documents.TagDocument;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.XmlWriter;
import java.io.IOException;

/** The calls for the settings of a bucket. A change needs the permission to write all of the bucket. */
record SettingCalls(ObjectStore store) {
  /** It means nothing without transitions. But Terraform's provider waits until it reads the value that it has sent. */
  static final String TRANSITION_SIZE = "x-amz-transition-default-minimum-object-size";
  static final String USUAL_TRANSITION_SIZE = "all_storage_classes_128K";

  /** Reads the document of a request for this bucket. */
  private interface Reader {
    BucketSetting read(String bucket) throws IOException;
  }

  void putCors(S3Request request, S3Reply reply) throws IOException {
    put(request, reply, S3Reply.OK, _ -> CorsDocument.read(request.body().xml(CorsDocument.ROOT, CorsDocument.MAX_BYTES)));
  }

  XmlWriter cors(S3Request request) {
    return CorsDocument.write(require(request, SettingKind.CORS, Cors.class, S3Error.NO_SUCH_CORS_CONFIGURATION,
        "CORS rules"));
  }

  void putPolicy(S3Request request, S3Reply reply) throws IOException {
    put(request, reply, S3Reply.NO_CONTENT,
        bucket -> PolicyDocument.read(bucket, request.body().document(PolicyDocument.MAX_BYTES, S3Error.MALFORMED_POLICY)));
  }

  void policy(S3Request request, S3Reply reply) throws IOException {
    reply.json(publicAccess(request).policy());
  }

  /** Each policy that is accepted makes something public. */
  XmlWriter policyStatus(S3Request request) {
    var _ = publicAccess(request);
    return XmlWriter.of("PolicyStatus").add("IsPublic", true);
  }

  private PublicAccess publicAccess(S3Request request) {
    return require(request, SettingKind.PUBLIC_ACCESS, PublicAccess.class, S3Error.NO_SUCH_BUCKET_POLICY, "policy");
  }

  void putTags(S3Request request, S3Reply reply) throws IOException {
    put(request, reply, S3Reply.NO_CONTENT,
        _ -> new BucketSetting.BucketTags(TagDocument.read(request.body().xml(TagDocument.ROOT),
            TagDocument.MAX_OF_BUCKET)));
  }

  XmlWriter tags(S3Request request) {
    return TagDocument.write(require(request, SettingKind.TAGS, BucketSetting.BucketTags.class, S3Error.NO_SUCH_TAG_SET,
        "tags").tags());
  }

  void putLifecycle(S3Request request, S3Reply reply) throws IOException {
    reply.add(TRANSITION_SIZE, USUAL_TRANSITION_SIZE);
    put(request, reply, S3Reply.OK, _ ->
        store.settings().lifecycleOf(LifecycleDocument.read(request.body()
            .xml(LifecycleDocument.ROOT, LifecycleDocument.MAX_BYTES))));
  }

  XmlWriter lifecycle(S3Request request, S3Reply reply) {
    reply.add(TRANSITION_SIZE, USUAL_TRANSITION_SIZE);
    return LifecycleDocument.write(
        require(request, SettingKind.LIFECYCLE, Lifecycle.class, S3Error.NO_SUCH_LIFECYCLE_CONFIGURATION,
            "lifecycle rules").rules());
  }

  void putVersioning(S3Request request, S3Reply reply) throws IOException {
    put(request, reply, S3Reply.OK, _ -> LockDocuments.readVersioning(request.body().xml(LockDocuments.VERSIONING)));
  }

  XmlWriter versioning(S3Request request) {
    return LockDocuments.write(store.settings()
        .find(request.access().visibleBucket(), SettingKind.VERSIONING, BucketSetting.Versioning.class));
  }

  void putObjectLock(S3Request request, S3Reply reply) throws IOException {
    put(request, reply, S3Reply.OK, _ -> LockDocuments.readObjectLock(request.body().xml(LockDocuments.OBJECT_LOCK)));
  }

  XmlWriter objectLock(S3Request request) {
    return LockDocuments.write(require(request, SettingKind.OBJECT_LOCK, BucketSetting.ObjectLock.class,
        S3Error.OBJECT_LOCK_CONFIGURATION_NOT_FOUND, "object lock"));
  }

  void delete(S3Request request, S3Reply reply, SettingKind kind) throws IOException {
    request.changing(store).settings().remove(request.access().writableBucket(), kind);
    reply.noContent();
  }

  private void put(S3Request request, S3Reply reply, int status, Reader reader) throws IOException {
    String bucket = request.access().writableBucket();
    request.changing(store).settings().put(bucket, reader.read(bucket));
    reply.send(reply.head(status));
  }

  private <S extends BucketSetting> S require(S3Request request, SettingKind kind, Class<S> type, S3Error missing,
      String title) {
    return store.settings().find(request.access().visibleBucket(), kind, type)
        .orElseThrow(() -> missing.because("The bucket has no " + title));
  }
}
