package io.flotilla.client;

import io.flotilla.client.internal.JsonObject;
import java.nio.charset.StandardCharsets;

/** A holder of a lock, as others see it. In an election, it is the leader. Immutable. */
public final class Holder {
  private final long token;
  private final String leaseId;
  private final byte[] value;

  Holder(JsonObject json) {
    this.token = json.number("token");
    this.leaseId = json.string("lease");
    this.value = json.bytes("value");
  }

  /** The holder's {@link Lock#token}. */
  public long token() {
    return token;
  }

  /** The holder's {@link Lease#id}. */
  public String leaseId() {
    return leaseId;
  }

  /** A copy of the value that the holder has passed to {@link Flotilla#elect}. It is empty for other locks. */
  public byte[] value() {
    return value.clone();
  }

  /** The value as UTF-8 text. */
  public String text() {
    return new String(value, StandardCharsets.UTF_8);
  }

  @Override
  public String toString() {
    return "Holder[token " + token + "]";
  }
}
