package io.flotilla.kv;

import io.flotilla.cluster.sharding.KeyRange;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The outcome of a {@link KvRequest}. All expected outcomes are replies. Exceptions are for bugs. */
public sealed interface KvReply extends KvAnswer {
  /** A put or an append was applied. {@code lengthBytes} is the new length of the value. A put with a TTL has a {@code newLease}. */
  record Written(long version, long revision, long lengthBytes, Optional<LeaseId> newLease) implements KvReply {
    public Written(long version, long revision, long lengthBytes) {
      this(version, revision, lengthBytes, Optional.empty());
    }
  }

  /** A delete was applied. {@code deleted} is false if the key did not exist. */
  record Deleted(boolean deleted, long revision) implements KvReply {}

  /**
   * One reply for each operation of the branch that the checks have selected, in the same order. If the keys are in several groups, the revisions
   * of the writes are 0, because the groups assign them after the reply.
   */
  record BatchApplied(boolean checksHeld, List<KvReply> replies) implements KvReply {
    public BatchApplied {
      replies = List.copyOf(replies);
    }

    /** The size of the values that were read, and of the ids of new leases, which can be as long as a key. */
    public long readBytes() {
      long bytes = 0;
      for (KvReply reply : replies) {
        bytes += reply instanceof Found found ? found.value.length : 0;
        bytes += reply instanceof Written written && written.newLease.isPresent() ? written.newLease.get().unit().utf8().length : 0;
      }
      return bytes;
    }
  }

  /** The value that a get has read, or that an add has written. */
  record Found(byte[] value, long version, long revision) implements KvReply {
    /**
     * The value as an add reads it.
     *
     * @throws NumberFormatException the value is not a whole decimal number of 64 bits
     */
    public long number() {
      return Decimal.parse(value)
          .orElseThrow(() -> new NumberFormatException("the value must be a whole decimal number of 64 bits"));
    }
  }

  record NotFound() implements KvReply {}

  /** One page. If there is a cursor, there may be more items. The page reflects all changes of its keys up to {@code revision}. */
  record Scanned(List<Item> items, Optional<String> cursor, long revision) implements KvReply {
    public Scanned {
      items = List.copyOf(items);
    }
  }

  record Item(Key key, byte[] value, long version, long revision) {}

  /** Like {@link Scanned}. A folder whose keys are in two groups is on two pages. */
  record Listed(List<Listing> items, Optional<String> cursor) implements KvReply {}

  sealed interface Listing {}

  record ListedKey(Key key, Optional<byte[]> value, int length, long version, long revision, long createdRevision, Optional<LeaseId> lease)
      implements Listing {}

  record Folder(String prefix) implements Listing {}

  /**
   * Not applied: the condition did not hold, or an add would have passed a bound.
   *
   * @param version the key's current version; 0 if the key does not exist. For an add, see {@link #number}
   * @param revision the key's current revision; 0 if the key does not exist
   * @param failedWrite the index of the write in its batch, from 0; 0 for a single write
   */
  record ConditionFailed(long version, long revision, int failedWrite) implements KvReply {
    /**
     * Only if the failed write is an add: the number that it has found, after the earlier operations of its batch.
     * It takes the place of the version, because this interface cannot get a new case.
     */
    public long number() {
      return version;
    }
  }

  /** Not applied: the request is invalid in every state of the store. {@code detail} states the rule. */
  record Invalid(String detail) implements KvReply {}

  /** Not applied: the value (or the value after the append, or the batch) is larger than {@code maxBytes}. */
  record TooLarge(long sizeBytes, long maxBytes) implements KvReply {}

  /** Not applied: the state machine threw an exception, which is a bug. A retry would fail in the same way. */
  record Failed() implements KvReply {}

  /** This attempt was not applied. The session has confirmed the reply to this sequence number, so the reply is no longer stored. */
  record SequenceSuperseded(long latestSequence) implements KvReply {}

  /** Not applied. A retry may succeed, preferably after {@code retryAfter}. */
  record Unavailable(Reason reason, Duration retryAfter) implements KvReply {
    public Unavailable(Reason reason) {
      this(reason, Duration.ofSeconds(1));
    }
  }

  /** The request timed out. The write may have been applied, or may still be applied later. A retry with the same session and sequence is safe. */
  record OutcomeUnknown() implements KvReply {}

  /** A reply that concerns checks, leases, locks or watches. */
  sealed interface OfCoordination extends KvReply {}

  /** Not applied: the check with this index, from 0, did not hold. If it checks an existing key, version and revision are the key's, and else 0. */
  record CheckFailed(int index, long version, long revision) implements OfCoordination {}

  /** The lease lasts at least {@code ttl} from the moment when the request was first sent. */
  record Granted(LeaseId lease, Duration ttl) implements OfCoordination {}

  /** The TTL of each lease in the request, or empty if it has ended. */
  record Renewed(List<Optional<Duration>> ttls) implements OfCoordination {}

  /** A lease, or its place in a lock, was ended on request. */
  record Ended(long revision) implements OfCoordination {}

  /** {@code keys} has fewer than {@code keyCount} elements if they do not fit into one message. */
  record LeaseState(LeaseId lease, Duration ttl, Duration left, int keyCount, List<Key> keys, List<Key> locks) implements OfCoordination {}

  /** Not applied: the lease has ended, or never existed. */
  record NoLease() implements OfCoordination {}

  /** The lease holds the lock. Each later holder gets a higher token. */
  record Held(LeaseId lease, long token) implements OfCoordination {}

  /** At this revision, the lease waits behind {@code ahead} others, including the holders. */
  record Queued(LeaseId lease, int ahead, long revision) implements OfCoordination {}

  /** Not applied: the lock has no free permit. */
  record Taken() implements OfCoordination {}

  /** Not applied: the request does not fit the state of the lock or lease, or an add has no 64-bit sum. */
  record Conflict(String detail) implements OfCoordination {}

  /** The holders of a lock, followed by its queue. {@code places} has fewer than {@code count} elements if they do not fit into one message. */
  record LockState(Key name, int count, List<StoredLease.Place> places) implements OfCoordination {}

  record LocksScanned(List<LockState> items, Optional<String> cursor) implements OfCoordination {}

  /** {@code range} is the first part of the requested range. Other groups serve the rest. */
  record AtRevision(KeyRange range, long revision) implements OfCoordination {}

  /** A watch cannot continue after its id, because the history has only the revisions from {@code oldest} to {@code latest}. */
  record HistoryLost(long oldest, long latest) implements OfCoordination, ChangesQuery.Answer {}

  /** The reason why a request was not applied. */
  enum Reason {
    NO_LEADER, OVERLOADED, STORE_FULL, DISKS_FULL, TIMED_OUT, LOCKED
  }
}
