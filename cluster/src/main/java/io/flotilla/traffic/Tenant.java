package io.flotilla.traffic;

import io.flotilla.text.Printable;

/** The party that gets a fair part of a port: a user, or the address of a client without one. The other component is empty. */
public record Tenant(String user, String address) {
  /** All clients that must authenticate, and have not. */
  public static final Tenant STRANGERS = new Tenant("", "");

  public static Tenant of(String user, String address) {
    return new Tenant(user, user.isEmpty() ? address : "");
  }

  /** Short and escaped, for operators. */
  public String label() {
    return user.isEmpty() ? address : Printable.line(Names.cut(user, Names.MAX_LENGTH));
  }
}
