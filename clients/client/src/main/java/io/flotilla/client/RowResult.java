package io.flotilla.client;

import io.flotilla.client.RowOperation.Kind;
import io.flotilla.client.internal.JsonObject;
import java.util.OptionalLong;

/** What a {@link RowOperation} has done. Immutable. */
public final class RowResult {
  private final OptionalLong timestamp;
  private final OptionalLong number;
  private final boolean wasDeleted;

  /** Requires the fields that the kind of the operation always has. Otherwise any JSON would count as a success. */
  RowResult(Kind kind, JsonObject json) {
    this.timestamp = kind == Kind.DELETE ? OptionalLong.empty() : OptionalLong.of(json.number("timestamp"));
    this.number = kind == Kind.INCREMENT ? OptionalLong.of(json.number("number")) : OptionalLong.empty();
    this.wasDeleted = kind == Kind.DELETE && json.bool("deleted");
  }

  /**
   * The timestamp of the version that was written.
   *
   * @throws IllegalStateException if the operation was a deletion
   */
  public long timestamp() {
    return timestamp.orElseThrow(() -> new IllegalStateException("the result of a deletion has no timestamp"));
  }

  /**
   * The sum after an increment.
   *
   * @throws IllegalStateException if the operation was not an increment
   */
  public long number() {
    return number.orElseThrow(() -> new IllegalStateException("only the result of an increment has a number"));
  }

  /** Whether a deletion has found a version. */
  public boolean wasDeleted() {
    return wasDeleted;
  }
}
