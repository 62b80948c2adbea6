package io.flotilla.etcd.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.flotilla.etcd.store.Operation;
import io.flotilla.etcd.store.Transaction;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * Kubernetes puts a revision under the key {@code compact_rev_key}, and compacts only if that succeeds. So such a <i>mark</i> passes
 * a full quota and a full group. Otherwise no deletion could ever free bytes. A gateway admits only a few marks above the floor,
 * because each is a version.
 */
final class CompactionMarks {
  /** Kubernetes has two. The others are for compactions that fail, and for the other API servers, whose compares fail. */
  static final int MAX_ABOVE_FLOOR = 1_000;

  private static final byte[] KEY = "compact_rev_key".getBytes(US_ASCII);
  private static final int MAX_VALUE_BYTES = Long.toString(Long.MAX_VALUE).length();

  /** The store's revision before each admitted mark. */
  private final Deque<Long> admitted = new ArrayDeque<>();

  static boolean isMark(Transaction transaction) {
    return transaction.conditions().size() == 1 && transaction.then().size() == 1
        && transaction.then().getFirst() instanceof Operation.Put put && isMark(put)
        && transaction.otherwise().stream().allMatch(Operation.Read.class::isInstance);
  }

  private static boolean isMark(Operation.Put put) {
    return Arrays.equals(put.key(), KEY) && put.value().length <= MAX_VALUE_BYTES && put.lease() == 0 && !put.keepsValue();
  }

  /** Counts one more mark, unless there are too many. */
  boolean maybeAdmit(long revision, long floor) {
    admitted.removeIf(earlier -> earlier < floor);
    return admitted.size() < MAX_ABOVE_FLOOR && admitted.add(revision);
  }
}
