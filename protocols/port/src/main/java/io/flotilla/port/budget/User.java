package io.flotilla.port.budget;

import io.flotilla.traffic.Tenant;

/** On whose behalf a connection holds memory. */
public sealed interface User {
  User STRANGER = new Stranger();
  User UNCHECKED = new Unchecked();

  /** Access control is on, and the client has not logged in. */
  record Stranger() implements User {}

  /** Access control is off, so each connection counts as a user of its own. */
  record Unchecked() implements User {}

  /** All connections with this name count together. */
  record Named(String name) implements User {}

  /** For whom a client at this address counts in the fair parts of a port. */
  static Tenant tenantOf(User user, String address) {
    return switch (user) {
      case Stranger _ -> Tenant.STRANGERS;
      case Unchecked _ -> Tenant.of("", address);
      case Named(String name) -> Tenant.of(name, address);
    };
  }

  /** A caller that is let in. Its name is empty without access control. */
  static User admitted(String name) {
    return name.isEmpty() ? UNCHECKED : new Named(name);
  }
}
