package io.flotilla.client;

import io.flotilla.client.internal.Text;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;

/** A register with its value. Immutable. */
public final class Register {
  private final String name;
  private final byte[] value;
  private final long version;

  Register(String name, byte[] value, long version) {
    this.name = name;
    this.value = value;
    this.version = version;
  }

  /** The name. */
  public String name() {
    return name;
  }

  /** A copy of the value. */
  public byte[] value() {
    return value.clone();
  }

  /** The value as UTF-8 text. */
  public String text() {
    return new String(value, StandardCharsets.UTF_8);
  }

  /** The number of writes since the register was created, from 1. It begins again after a deletion. */
  public long version() {
    return version;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Register register && name.equals(register.name) && Arrays.equals(value, register.value)
        && version == register.version;
  }

  @Override
  public int hashCode() {
    return Objects.hash(name, version);
  }

  /** Leaves out the value, which may be secret. */
  @Override
  public String toString() {
    return "Register[" + Text.printable(name) + ", " + value.length + " bytes, version " + version + "]";
  }
}
