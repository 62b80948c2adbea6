package io.flotilla.files.namespace;

/** Why a call of the file store has not succeeded. Except after {@link #OUTCOME_UNKNOWN}, it has changed nothing. */
public enum Refusal {
  NO_SUCH_BUCKET, BUCKET_EXISTS, BUCKET_NOT_EMPTY, TOO_MANY_BUCKETS, NO_SUCH_KEY, CONDITION_FAILED,
  /** The source of a copy is no longer the version that the caller has read. */
  SOURCE_CHANGED,
  NO_SUCH_UPLOAD, INVALID_PART, INVALID_PART_ORDER, PART_TOO_SMALL, TOO_LARGE,
  /** The bytes were written to a chunk that was sealed before they got a name. Writing them again may succeed. */
  CHUNK_SEALED,
  /** Overload, no leader, or too few members. The same call may succeed later. */
  UNAVAILABLE,
  /** The disks or the namespace are full. */
  FULL,
  /** No node that answers has a good copy of some bytes. */
  UNREADABLE,
  OUTCOME_UNKNOWN,
  GUARD_CHANGED, WRONG_OFFSET, TOO_MANY_APPENDS, INVALID_TARGET, FOLDER_EXISTS, KEY_TOO_LONG,
  /** The session has a later call. An earlier attempt of this one may have succeeded. */
  STALE_STAMP,
  REUSED_STAMP,
  /** A snapshot is in progress. Nodes repeat the command until their time limit. */
  FROZEN,
  NO_SUCH_VERSION,
  /** The version is no object. */
  DELETE_MARKER,
  /** A retention or a legal hold forbids the change. */
  LOCKED,
  NO_OBJECT_LOCK,
  /** The setting contradicts another one. */
  BUCKET_STATE,
  /** The call has no meaning in a bucket with versioning. */
  VERSIONED,
  NOT_PUBLIC,
  /** The namespace is below the level of the call. */
  NEEDS_UPGRADE,
  /** The backup has ended, or was not renewed in time. */
  NO_SUCH_PIN,
  /** Below level 7, only a node refuses for this reason, and never the namespace. */
  QUOTA_EXCEEDED;

  public StoreException because(String format, Object... values) {
    return new StoreException(this, format.formatted(values));
  }
}
