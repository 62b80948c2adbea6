package io.flotilla.cluster.access;

/** What a node lets a caller without a credential do. A credential that is sent is obeyed in each mode. */
public enum AccessMode {
  /** Access control is on, so such a caller is refused. */
  CONTROLLED,
  /** Such a caller has {@link Permissions#ORDINARY}. */
  ORDINARY,
  /** Such a caller has all permissions. */
  INSECURE
}
