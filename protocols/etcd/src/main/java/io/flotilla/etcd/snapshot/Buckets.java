package io.flotilla.etcd.snapshot;

import io.flotilla.etcd.store.Saved;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;

/**
 * What etcd keeps in its database. Numbers are big-endian.
 *
 * <pre>
 * auth   authEnabled                                    1 if clients must authenticate
 * key    REVISION '_' NUMBER, and 't' for a deletion    the KeyValue of each change
 * lease  ID                                             the StoredLease
 * meta   the names below                                the revision of the last compaction
 * </pre>
 */
final class Buckets {
  static final String AUTH = "auth";
  static final String AUTH_ENABLED = "authEnabled";
  static final String KEY = "key";
  static final String LEASE = "lease";
  static final String META = "meta";
  /** In ascending order. Those about the members and their users stay empty. */
  static final List<String> ALL =
      List.of("alarm", AUTH, "authRoles", "authUsers", "cluster", KEY, LEASE, "members", "members_removed", META);
  static final List<String> COMPACTION_KEYS = List.of("finishedCompactRev", "scheduledCompactRev");

  private static final int REVISION_BYTES = 2 * Long.BYTES + 1;
  private static final byte SEPARATOR = '_';
  private static final byte DELETION = 't';

  private Buckets() {}

  /** {@code number} orders the changes of one revision. */
  static byte[] changeKey(long revision, long number, boolean isDeletion) {
    ByteBuffer key = ByteBuffer.allocate(REVISION_BYTES + (isDeletion ? 1 : 0)).putLong(revision).put(SEPARATOR).putLong(number);
    return (isDeletion ? key.put(DELETION) : key).array();
  }

  /** Empty if the bytes are not the key of a change. */
  static OptionalLong revisionOf(byte[] changeKey) {
    boolean isValid = (changeKey.length == REVISION_BYTES || isDeletion(changeKey)) && changeKey[Long.BYTES] == SEPARATOR;
    long revision = isValid ? ByteBuffer.wrap(changeKey).getLong() : -1;
    return revision >= 0 && revision <= Saved.MAX_REVISION ? OptionalLong.of(revision) : OptionalLong.empty();
  }

  static boolean isDeletion(byte[] changeKey) {
    return changeKey.length == REVISION_BYTES + 1 && changeKey[REVISION_BYTES] == DELETION;
  }

  static byte[] leaseKey(long id) {
    return ByteBuffer.allocate(Long.BYTES).putLong(id).array();
  }
}
