package io.flotilla.cluster.access;

import io.flotilla.codec.RecordCodec;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * The secrets of the S3 keys, by the keys' slots. A signature cannot be checked against a hash, so they are stored as they are.
 * A secret alone permits nothing: only the {@link AccessList} says whether its key exists. Immutable.
 */
record S3Secrets(SortedMap<String, Secret> byId) {
  static final RecordCodec<S3Secrets> CODEC = RecordCodec.of(S3Secrets.class);
  static final S3Secrets EMPTY = new S3Secrets(new TreeMap<>());

  /** {@code listNumber} is the number of the first access list that can have the key. */
  record Secret(String text, long listNumber) {
    @Override
    public String toString() {
      return "a secret for the list " + listNumber;
    }
  }

  /** Adds secrets, and drops those whose keys have ended. The stored list with this number has the slots {@code keyIds}. */
  record Update(long listNumber, SortedSet<String> keyIds, SortedMap<String, Secret> added) {
    static final RecordCodec<Update> CODEC = RecordCodec.of(Update.class);

    static Update of(AccessList stored, Map<String, Secret> added) {
      return new Update(stored.number(), stored.s3Slots(), new TreeMap<>(added));
    }
  }

  /** A list says nothing about the keys of later lists. So a late or repeated update cannot drop the secret of a valid key. */
  S3Secrets after(Update update) {
    SortedMap<String, Secret> next = new TreeMap<>(byId);
    next.entrySet().removeIf(entry -> entry.getValue().listNumber <= update.listNumber && !update.keyIds.contains(entry.getKey()));
    update.added.forEach((id, secret) -> next.merge(id, secret, (one, other) -> one.listNumber > other.listNumber ? one : other));
    return new S3Secrets(next);
  }
}
