package io.flotilla.s3;

import java.util.Set;

/**
 * The headers that cannot change the outcome of a call that does not obey them. A read ignores almost all. A change ignores only
 * known ones, because a new header can give it another meaning, as {@code x-amz-write-offset-bytes} did to a PUT.
 */
final class IgnoredHeaders {
  /** Clients such as s3fs send back the headers that they got with an object. */
  private static final Set<String> OF_RESPONSES = Set.of("x-amz-request-id", "x-amz-id-2", "x-amz-request-charged",
      TraitHeaders.VERSION, TraitHeaders.MARKER, "x-amz-expiration", "x-amz-restore", "x-amz-restore-output-path",
      "x-amz-archive-status", "x-amz-replication-status", "x-amz-missing-meta", "x-amz-mp-parts-count", "x-amz-tagging-count",
      "x-amz-object-size", "x-amz-abort-date", "x-amz-abort-rule-id", "x-amz-bucket-region", "x-amz-bucket-arn",
      "x-amz-bucket-location-name", "x-amz-bucket-location-type", "x-amz-access-point-alias", "x-amz-object-version-id",
      "x-amz-multipart-upload-status");

  /** These choose how a copy, a checksum or a listing is made, or confirm something that Flotilla never requires. */
  private static final Set<String> OPTIONS = Set.of(WriteCalls.DIRECTIVE, AcceptedHeaders.ALGORITHM, AcceptedHeaders.SDK_ALGORITHM,
      AcceptedHeaders.MODE, PartChecksums.TYPE, "x-amz-optional-object-attributes", "x-amz-request-payer", "x-amz-mfa",
      "x-amz-bucket-object-lock-token", "x-amz-skip-destination-validation");

  /** Many clients send these with all calls of an upload, or with each request. */
  private static final Set<String> OF_NEW_OBJECTS =
      Set.of(TraitHeaders.ACL, TraitHeaders.TAGS, AcceptedHeaders.STORAGE_CLASS, AcceptedHeaders.REDIRECT);

  /** A client relies on these to refuse a read. */
  private static final Set<String> CONDITIONS_OF_READS = Set.of("if-match", "if-unmodified-since", AcceptedHeaders.OWNER);

  private IgnoredHeaders() {}

  static boolean isIgnored(S3Call call, String name) {
    if (call.isRead()) {
      return !CONDITIONS_OF_READS.contains(name) && !name.startsWith("x-amz-if-") && !name.contains("encryption");
    }
    boolean describesObject = name.startsWith(S3Headers.USER_PREFIX) || OF_NEW_OBJECTS.contains(name);
    return describesObject ? setsNoProperties(call) : OF_RESPONSES.contains(name) || OPTIONS.contains(name);
  }

  private static boolean setsNoProperties(S3Call call) {
    return switch (call) {
      case UPLOAD_PART, UPLOAD_PART_COPY, COMPLETE_MULTIPART_UPLOAD, ABORT_MULTIPART_UPLOAD, DELETE_OBJECT, DELETE_OBJECTS -> true;
      default -> false;
    };
  }
}
