package io.flotilla.files.namespace;

import java.util.List;

/** What a change expects of the object that it replaces or deletes. */
public sealed interface Condition {
  Condition NONE = new Always();

  record Always() implements Condition {}

  record IfAbsent() implements Condition {}

  /** Without an object, the refusal is {@link Refusal#NO_SUCH_KEY}, as at AWS. */
  record IfPresent() implements Condition {}

  /** The same, and the object has one of these ETags. */
  record IfMatch(List<String> etags) implements Condition {}

  /** The inner condition holds, and another object still has this version. So deleting that object fences off late writers. */
  record Guarded(ObjectName guard, long version, Condition inner) implements Condition {
    public Guarded {
      if (inner instanceof Guarded) {
        throw new IllegalArgumentException("a condition has at most one guard");
      }
    }
  }
}
