package io.flotilla.client;

import io.flotilla.client.internal.JsonObject;
import io.flotilla.client.internal.JsonText;

/** A fact that a {@link Batch} or a {@link Transaction} depends on. See also {@link Lock#check}. Immutable. */
public final class Check {
  private final String json;

  private Check(JsonText json) {
    this.json = json.toString();
  }

  /** The key does not exist. */
  public static Check absent(String key) {
    return new Check(of(key).with("absent", true));
  }

  /** The key has this {@link Entry#version}. */
  public static Check version(String key, long version) {
    return new Check(of(key).with("version", version));
  }

  /** The key has this {@link Entry#revision}. */
  public static Check revision(String key, long revision) {
    return new Check(of(key).with("revision", revision));
  }

  /** The key has this value. */
  public static Check value(String key, byte[] value) {
    return new Check(of(key).with("value", value));
  }

  /** The holder with this {@link Lock#token} still has the lock. */
  public static Check lock(String name, long token) {
    return new Check(new JsonText().with("lock", Keys.checked(name)).with("token", token));
  }

  /** A page of a scan has not changed. */
  static Check range(JsonObject check) {
    return new Check(new JsonText().with("start", check.string("start")).with("end", check.optionalString("end").orElse(""))
        .with("count", check.number("count")).with("revision", check.number("revision")));
  }

  private static JsonText of(String key) {
    return new JsonText().with("key", Keys.checked(key));
  }

  String json() {
    return json;
  }
}
