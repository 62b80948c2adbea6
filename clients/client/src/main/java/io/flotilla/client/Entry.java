package io.flotilla.client;

import io.flotilla.client.internal.JsonObject;
import io.flotilla.client.internal.Text;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;

/** A key with its value. Immutable. */
public final class Entry {
  private final String key;
  private final byte[] value;
  private final long version;
  private final long revision;

  Entry(String key, byte[] value, long version, long revision) {
    this.key = key;
    this.value = value;
    this.version = version;
    this.revision = revision;
  }

  static Entry of(String key, JsonObject json) {
    return new Entry(key, json.bytes("value"), json.number("version"), json.number("revision", 0));
  }

  /** The key. */
  public String key() {
    return key;
  }

  /** A copy of the value. */
  public byte[] value() {
    return value.clone();
  }

  /** The value as UTF-8 text. */
  public String text() {
    return new String(value, StandardCharsets.UTF_8);
  }

  /** The number of changes since the key was created, from 1. */
  public long version() {
    return version;
  }

  /** The revision of the key's last change. Unlike a version, it never returns after a delete. */
  public long revision() {
    return revision;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Entry entry && key.equals(entry.key) && Arrays.equals(value, entry.value)
        && version == entry.version && revision == entry.revision;
  }

  @Override
  public int hashCode() {
    return Objects.hash(key, version, revision);
  }

  /** Leaves out the value, which may be large or secret. */
  @Override
  public String toString() {
    return "Entry[" + Text.printable(key) + ", " + value.length + " bytes, version " + version + ", revision " + revision + "]";
  }
}
