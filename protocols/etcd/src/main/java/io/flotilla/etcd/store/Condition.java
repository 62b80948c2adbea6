package io.flotilla.etcd.store;

import java.util.Arrays;

/**
 * A compare of a transaction. It must hold for each key of the span. If there is none, it is made with a version,
 * revisions and a lease of 0, and a compare of values fails.
 *
 * @param number the operand, unless the subject is the value
 */
public record Condition(KeySpan keys, Subject subject, Relation relation, long number, byte[] value) {
  public enum Subject { VERSION, CREATE_REVISION, MOD_REVISION, VALUE, LEASE }

  public enum Relation { EQUAL, GREATER, LESS, NOT_EQUAL }

  /** Holds if the key was created at this revision. With 0, it holds if the key does not exist. */
  public static Condition createdAt(byte[] key, long revision) {
    return new Condition(KeySpan.only(key), Subject.CREATE_REVISION, Relation.EQUAL, revision, Entry.NO_VALUE);
  }

  /** The entry must have its value if that is the subject. */
  boolean holdsFor(Entry entry) {
    int order = switch (subject) {
      case VERSION -> Long.compare(entry.version().number(), number);
      case CREATE_REVISION -> Long.compare(entry.version().createRevision(), number);
      case MOD_REVISION -> Long.compare(entry.modRevision(), number);
      case VALUE -> Arrays.compareUnsigned(entry.value(), value);
      case LEASE -> Long.compare(entry.version().lease(), number);
    };
    return switch (relation) {
      case EQUAL -> order == 0;
      case GREATER -> order > 0;
      case LESS -> order < 0;
      case NOT_EQUAL -> order != 0;
    };
  }

  boolean holdsWithoutKeys() {
    return subject != Subject.VALUE && holdsFor(Entry.absent(keys.start()));
  }

  /** Whether it can hold only if this key exists. */
  public boolean needsKey(byte[] key) {
    return keys.isOneKey() && keys.contains(key) && !holdsWithoutKeys();
  }

  boolean ordersValues() {
    return subject == Subject.VALUE && (relation == Relation.GREATER || relation == Relation.LESS);
  }

  /** Whether its own size limits its work. */
  boolean isLight() {
    return keys.isOneKey() && !ordersValues();
  }
}
