package io.flotilla.files.table;

import java.util.List;
import java.util.Optional;

/** What a change expects of the object that it replaces or deletes. */
public sealed interface Condition {
  Condition NONE = new Always();

  record Always() implements Condition {}

  record IfAbsent() implements Condition {}

  /** Without an object, the refusal is {@link Refusal#NO_SUCH_KEY}, as at AWS. */
  record IfPresent() implements Condition {}

  /** The same, and the object has one of these ETags. */
  record IfMatch(List<String> etags) implements Condition {}

  static Optional<Refusal> refusalOf(Condition condition, Optional<ObjectInfo> current) {
    return switch (condition) {
      case Always _ -> Optional.empty();
      case IfAbsent _ -> current.map(_ -> Refusal.CONDITION_FAILED);
      case IfPresent _, IfMatch _ when current.isEmpty() -> Optional.of(Refusal.NO_SUCH_KEY);
      case IfPresent _ -> Optional.empty();
      case IfMatch(var etags) -> current.filter(info -> !etags.contains(info.etag())).map(_ -> Refusal.CONDITION_FAILED);
    };
  }
}
