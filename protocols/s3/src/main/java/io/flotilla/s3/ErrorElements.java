package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.s3.wire.S3Target;

/**
 * Completes an error with the elements that AWS sends for its code, as far as the request has them. Clients choose their exceptions by
 * these. An element that the call has already set stays.
 */
final class ErrorElements {
  private ErrorElements() {}

  static S3Exception complete(S3Exception refusal, S3Target target, S3Headers headers) {
    String uploadId = target.parameter("uploadId").orElse("");
    return switch (refusal.error()) {
      case PRECONDITION_FAILED -> refusal.with("Condition", headers.get("if-none-match").isPresent() ? "If-None-Match" : "If-Match");
      case NO_SUCH_UPLOAD, INVALID_PART, INVALID_PART_ORDER -> refusal.with("UploadId", uploadId);
      case NO_SUCH_VERSION -> refusal.with("Key", target.key()).with("VersionId", target.parameter("versionId").orElse(""));
      case KEY_TOO_LONG_ERROR -> refusal.with("MaxSizeAllowed", ObjectName.MAX_KEY_BYTES);
      case ENTITY_TOO_LARGE -> refusal.with("MaxSizeAllowed", ObjectStore.UPLOAD_LIMITS.maxObjectBytes());
      case TOO_MANY_BUCKETS ->
          refusal.with("CurrentNumberOfBuckets", ObjectStore.MAX_BUCKETS).with("AllowedNumberOfBuckets", ObjectStore.MAX_BUCKETS);
      default -> about(refusal, target.bucket(), target.key());
    };
  }

  /** A call uses this if the error is about its source. */
  static S3Exception about(S3Exception refusal, String bucket, String key) {
    return switch (refusal.error()) {
      case NO_SUCH_BUCKET, BUCKET_ALREADY_OWNED_BY_YOU, BUCKET_NOT_EMPTY, NO_SUCH_BUCKET_POLICY, NO_SUCH_CORS_CONFIGURATION,
          NO_SUCH_LIFECYCLE_CONFIGURATION, NO_SUCH_TAG_SET,
          OBJECT_LOCK_CONFIGURATION_NOT_FOUND -> refusal.with("BucketName", bucket);
      case NO_SUCH_KEY, FOLDER_ALREADY_EXISTS -> refusal.with("Key", key);
      default -> refusal;
    };
  }
}
