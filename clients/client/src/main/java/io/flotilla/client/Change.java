package io.flotilla.client;

import io.flotilla.client.internal.JsonObject;
import io.flotilla.client.internal.Text;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** A change of a key, or of a lock's holders. Immutable. */
public final class Change {
  /** What has happened. Later versions may add kinds, so a {@code switch} needs a {@code default}. */
  public enum Kind {
    /** The key has a new value, also after an append or an add. */
    PUT,
    /** The key is gone. */
    DELETE,
    /** The lock has a new holder. */
    ACQUIRE,
    /** The lock has lost a holder. */
    RELEASE
  }

  private final Kind kind;
  private final String key;
  private final byte[] value;
  private final long version;
  private final long token;
  private final Optional<String> reason;

  private Change(Kind kind, JsonObject json) {
    this.kind = kind;
    this.key = json.string(kind == Kind.PUT || kind == Kind.DELETE ? "key" : "lock");
    this.value = kind == Kind.PUT || kind == Kind.ACQUIRE ? json.bytes("value") : new byte[0];
    this.version = json.number("version", 0);
    this.token = json.number("token", 0);
    this.reason = json.optionalString("reason");
  }

  /** Empty for a kind that only a later version knows. */
  static Optional<Change> of(JsonObject json) {
    String name = json.string("op").toUpperCase(Locale.ROOT);
    return Arrays.stream(Kind.values()).filter(kind -> kind.name().equals(name)).findFirst()
        .map(kind -> new Change(kind, json));
  }

  /** What has happened. */
  public Kind kind() {
    return kind;
  }

  /** The key, or the name of the lock. */
  public String key() {
    return key;
  }

  /** A copy of the key's new value, or of the new holder's. It is empty after a delete or a release. */
  public byte[] value() {
    return value.clone();
  }

  /** The value as UTF-8 text. */
  public String text() {
    return new String(value, StandardCharsets.UTF_8);
  }

  /** The key's version after a put, and otherwise 0. */
  public long version() {
    return version;
  }

  /** The {@link Lock#token} of the holder that has come or gone, and 0 for a key. */
  public long token() {
    return token;
  }

  /** The reason of a delete or a release: {@code requested}, {@code expired} or {@code revoked}. */
  public Optional<String> reason() {
    return reason;
  }

  @Override
  public String toString() {
    return kind + " '" + Text.printable(key) + "'" + reason.map(why -> " (" + Text.printable(why) + ")").orElse("");
  }
}
