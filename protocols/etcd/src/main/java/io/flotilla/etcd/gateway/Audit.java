package io.flotilla.etcd.gateway;

import io.flotilla.etcd.wire.Code;

/** Takes what belongs into the audit log. The methods run on any thread, and must not block. */
public interface Audit {
  /** {@code name} is empty if the caller has proved none. */
  record Event(String address, String name, String tokenId, String request, Code code) {}

  void onRefused(Event event);

  void onAdministered(Event event);

  /** Counts a wrong token or password. Returns whether this address has sent too many. */
  boolean onWrongToken(String address);
}
