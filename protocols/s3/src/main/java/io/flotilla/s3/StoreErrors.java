package io.flotilla.s3;

import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.traffic.Refusal.Kind;
import java.util.Optional;
import java.util.function.Supplier;

/** Gives each refusal of the store its error code. */
final class StoreErrors {
  private StoreErrors() {}

  static S3Exception of(StoreException failure) {
    String warning = failure.refusal() == Refusal.OUTCOME_UNKNOWN ? "The write may have happened: " : "";
    S3Exception error = of(failure.refusal()).because(warning + failure.getMessage());
    return failure.isOverload() ? error.as(Kind.LIMIT) : error;
  }

  /** Empty after the expected refusal. */
  static <T> Optional<T> unless(Refusal expected, Supplier<T> query) {
    try {
      return Optional.of(query.get());
    } catch (StoreException failure) {
      if (failure.refusal() != expected) {
        throw failure;
      }
      return Optional.empty();
    }
  }

  static S3Error of(Refusal refusal) {
    return switch (refusal) {
      case NO_SUCH_BUCKET -> S3Error.NO_SUCH_BUCKET;
      case BUCKET_EXISTS -> S3Error.BUCKET_ALREADY_OWNED_BY_YOU;
      case BUCKET_NOT_EMPTY -> S3Error.BUCKET_NOT_EMPTY;
      case TOO_MANY_BUCKETS -> S3Error.TOO_MANY_BUCKETS;
      case NO_SUCH_KEY -> S3Error.NO_SUCH_KEY;
      case CONDITION_FAILED, GUARD_CHANGED -> S3Error.PRECONDITION_FAILED;
      case NO_SUCH_UPLOAD -> S3Error.NO_SUCH_UPLOAD;
      case INVALID_PART -> S3Error.INVALID_PART;
      case INVALID_PART_ORDER -> S3Error.INVALID_PART_ORDER;
      case PART_TOO_SMALL -> S3Error.ENTITY_TOO_SMALL;
      case TOO_LARGE -> S3Error.ENTITY_TOO_LARGE;
      case WRONG_OFFSET -> S3Error.INVALID_WRITE_OFFSET;
      case TOO_MANY_APPENDS -> S3Error.TOO_MANY_PARTS;
      case INVALID_TARGET, NO_OBJECT_LOCK -> S3Error.INVALID_REQUEST;
      case FOLDER_EXISTS -> S3Error.FOLDER_ALREADY_EXISTS;
      case KEY_TOO_LONG -> S3Error.KEY_TOO_LONG_ERROR;
      case STALE_STAMP -> S3Error.STALE_SEQUENCE;
      case REUSED_STAMP -> S3Error.IDEMPOTENCY_PARAMETER_MISMATCH;
      case SOURCE_CHANGED, CHUNK_SEALED, FROZEN, UNAVAILABLE -> S3Error.SLOW_DOWN;
      case NO_SUCH_VERSION -> S3Error.NO_SUCH_VERSION;
      case DELETE_MARKER -> S3Error.METHOD_NOT_ALLOWED;
      case LOCKED, NOT_PUBLIC -> S3Error.ACCESS_DENIED;
      case BUCKET_STATE -> S3Error.INVALID_BUCKET_STATE;
      case VERSIONED, NEEDS_UPGRADE -> S3Error.NOT_IMPLEMENTED;
      case QUOTA_EXCEEDED -> S3Error.QUOTA_EXCEEDED;
      case FULL -> S3Error.INSUFFICIENT_STORAGE;
      case UNREADABLE, NO_SUCH_PIN -> S3Error.INTERNAL_ERROR;
      case OUTCOME_UNKNOWN -> S3Error.SERVICE_UNAVAILABLE;
    };
  }
}
