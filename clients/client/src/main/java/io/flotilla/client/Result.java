package io.flotilla.client;

import io.flotilla.client.internal.JsonObject;
import java.util.Optional;
import java.util.OptionalLong;

/** What an {@link Operation} has done or found. Immutable. */
public final class Result {
  private final long version;
  private final long revision;
  private final Optional<Entry> entry;
  private final OptionalLong number;
  private final boolean wasDeleted;
  private final Optional<String> leaseId;

  /** Requires the fields that the kind of the operation always has. Otherwise any JSON would count as a success. */
  Result(Operation.Kind kind, String key, JsonObject json) {
    boolean isFound = kind == Operation.Kind.GET && json.number("version") > 0;
    this.version = kind == Operation.Kind.DELETE ? 0 : json.number("version");
    this.revision = json.number("revision", 0);
    this.entry = isFound ? Optional.of(Entry.of(key, json)) : Optional.empty();
    this.number = kind == Operation.Kind.ADD ? OptionalLong.of(json.number("value")) : OptionalLong.empty();
    this.wasDeleted = kind == Operation.Kind.DELETE && json.bool("deleted");
    this.leaseId = json.optionalString("lease");
  }

  /** The result of a get whose key does not exist. */
  Result() {
    this.version = 0;
    this.revision = 0;
    this.entry = Optional.empty();
    this.number = OptionalLong.empty();
    this.wasDeleted = false;
    this.leaseId = Optional.empty();
  }

  /** The key's version after the operation, or 0 if the key does not exist. */
  public long version() {
    return version;
  }

  /** The revision of the change. It is 0 for the writes of a batch over several groups, which get theirs later. */
  public long revision() {
    return revision;
  }

  /** What a get has found. */
  public Optional<Entry> entry() {
    return entry;
  }

  /**
   * The sum after an add.
   *
   * @throws IllegalStateException if the operation was not an add
   */
  public long number() {
    return number.orElseThrow(() -> new IllegalStateException("only the result of an add has a number"));
  }

  /** Whether a delete has found its key. */
  public boolean wasDeleted() {
    return wasDeleted;
  }

  /** The id of the lease that a put with a TTL has created. */
  public Optional<String> leaseId() {
    return leaseId;
  }

  @Override
  public String toString() {
    return "Result[version " + version + ", revision " + revision + "]";
  }
}
