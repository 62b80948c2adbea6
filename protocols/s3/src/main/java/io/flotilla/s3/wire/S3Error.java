package io.flotilla.s3.wire;

/** AWS's error codes, with their HTTP statuses. */
public enum S3Error {
  AUTHORIZATION_HEADER_MALFORMED(400, "AuthorizationHeaderMalformed"),
  AUTHORIZATION_QUERY_PARAMETERS_ERROR(400, "AuthorizationQueryParametersError"),
  BAD_DIGEST(400, "BadDigest"),
  BAD_REQUEST(400, "BadRequest"),
  ENTITY_TOO_LARGE(400, "EntityTooLarge"),
  ENTITY_TOO_SMALL(400, "EntityTooSmall"),
  IDEMPOTENCY_PARAMETER_MISMATCH(400, "IdempotencyParameterMismatch"),
  INCOMPLETE_BODY(400, "IncompleteBody"),
  INVALID_ARGUMENT(400, "InvalidArgument"),
  INVALID_BUCKET_NAME(400, "InvalidBucketName"),
  INVALID_DIGEST(400, "InvalidDigest"),
  INVALID_PART(400, "InvalidPart"),
  INVALID_PART_ORDER(400, "InvalidPartOrder"),
  INVALID_POLICY_DOCUMENT(400, "InvalidPolicyDocument"),
  INVALID_REQUEST(400, "InvalidRequest"),
  INVALID_STORAGE_CLASS(400, "InvalidStorageClass"),
  INVALID_TAG(400, "InvalidTag"),
  INVALID_URI(400, "InvalidURI"),
  INVALID_WRITE_OFFSET(400, "InvalidWriteOffset"),
  KEY_TOO_LONG_ERROR(400, "KeyTooLongError"),
  MALFORMED_POLICY(400, "MalformedPolicy"),
  MALFORMED_POST_REQUEST(400, "MalformedPOSTRequest"),
  MALFORMED_TRAILER_ERROR(400, "MalformedTrailerError"),
  MALFORMED_XML(400, "MalformedXML"),
  MAX_POST_PRE_DATA_LENGTH_EXCEEDED(400, "MaxPostPreDataLengthExceededError"),
  METADATA_TOO_LARGE(400, "MetadataTooLarge"),
  REQUEST_HEADER_SECTION_TOO_LARGE(400, "RequestHeaderSectionTooLarge"),
  REQUEST_TIMEOUT(400, "RequestTimeout"),
  TOO_MANY_BUCKETS(400, "TooManyBuckets"),
  TOO_MANY_PARTS(400, "TooManyParts"),
  X_AMZ_CONTENT_SHA256_MISMATCH(400, "XAmzContentSHA256Mismatch"),
  ACCESS_DENIED(403, "AccessDenied"),
  ACCESS_FORBIDDEN(403, "AccessForbidden"),
  INVALID_ACCESS_KEY_ID(403, "InvalidAccessKeyId"),
  QUOTA_EXCEEDED(403, "QuotaExceeded"),
  REQUEST_TIME_TOO_SKEWED(403, "RequestTimeTooSkewed"),
  SIGNATURE_DOES_NOT_MATCH(403, "SignatureDoesNotMatch"),
  NO_SUCH_BUCKET(404, "NoSuchBucket"),
  NO_SUCH_BUCKET_POLICY(404, "NoSuchBucketPolicy"),
  NO_SUCH_CORS_CONFIGURATION(404, "NoSuchCORSConfiguration"),
  NO_SUCH_KEY(404, "NoSuchKey"),
  NO_SUCH_LIFECYCLE_CONFIGURATION(404, "NoSuchLifecycleConfiguration"),
  NO_SUCH_OBJECT_LOCK_CONFIGURATION(404, "NoSuchObjectLockConfiguration"),
  NO_SUCH_PUBLIC_ACCESS_BLOCK_CONFIGURATION(404, "NoSuchPublicAccessBlockConfiguration"),
  NO_SUCH_TAG_SET(404, "NoSuchTagSet"),
  NO_SUCH_UPLOAD(404, "NoSuchUpload"),
  NO_SUCH_VERSION(404, "NoSuchVersion"),
  NO_SUCH_WEBSITE_CONFIGURATION(404, "NoSuchWebsiteConfiguration"),
  OBJECT_LOCK_CONFIGURATION_NOT_FOUND(404, "ObjectLockConfigurationNotFoundError"),
  OWNERSHIP_CONTROLS_NOT_FOUND(404, "OwnershipControlsNotFoundError"),
  REPLICATION_CONFIGURATION_NOT_FOUND(404, "ReplicationConfigurationNotFoundError"),
  SERVER_SIDE_ENCRYPTION_CONFIGURATION_NOT_FOUND(404, "ServerSideEncryptionConfigurationNotFoundError"),
  METHOD_NOT_ALLOWED(405, "MethodNotAllowed"),
  BUCKET_ALREADY_OWNED_BY_YOU(409, "BucketAlreadyOwnedByYou"),
  BUCKET_NOT_EMPTY(409, "BucketNotEmpty"),
  FOLDER_ALREADY_EXISTS(409, "FolderAlreadyExists"),
  INVALID_BUCKET_STATE(409, "InvalidBucketState"),
  STALE_SEQUENCE(409, "StaleSequence"),
  MISSING_CONTENT_LENGTH(411, "MissingContentLength"),
  PRECONDITION_FAILED(412, "PreconditionFailed"),
  INVALID_PART_NUMBER(416, "InvalidPartNumber"),
  INVALID_RANGE(416, "InvalidRange"),
  INTERNAL_ERROR(500, "InternalError"),
  NOT_IMPLEMENTED(501, "NotImplemented"),
  SERVICE_UNAVAILABLE(503, "ServiceUnavailable"),
  SLOW_DOWN(503, "SlowDown"),
  INSUFFICIENT_STORAGE(507, "InsufficientStorage");

  private final int status;
  private final String code;

  S3Error(int status, String code) {
    this.status = status;
    this.code = code;
  }

  public int status() {
    return status;
  }

  public String code() {
    return code;
  }

  public S3Exception because(String message) {
    return new S3Exception(this, message);
  }

  /** For a header, a parameter or an element whose value breaks a rule. */
  public S3Exception forValue(String name, Object value, String rule) {
    S3Exception refusal = because(name + " = " + value + ": must be " + rule);
    return switch (this) {
      case INVALID_ARGUMENT -> refusal.with("ArgumentName", name).with("ArgumentValue", value);
      case INVALID_BUCKET_NAME -> refusal.with("BucketName", value);
      case INVALID_DIGEST -> refusal.with("Content-MD5", value);
      case INVALID_PART_NUMBER -> refusal.with("PartNumberRequested", value);
      case INVALID_STORAGE_CLASS -> refusal.with("StorageClassRequested", value);
      case ENTITY_TOO_LARGE -> refusal.with("ProposedSize", value);
      case KEY_TOO_LONG_ERROR, METADATA_TOO_LARGE -> refusal.with("Size", value);
      case REQUEST_TIME_TOO_SKEWED -> refusal.with("RequestTime", value);
      default -> refusal;
    };
  }
}
