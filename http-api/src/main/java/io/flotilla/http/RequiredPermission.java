package io.flotilla.http;

import io.flotilla.cluster.access.Permissions;

/** What a caller needs for a route. {@code NAME} is any valid credential. Routes of keys and jobs also check each key and path. */
public enum RequiredPermission {
  NOTHING, NAME, READ, WRITE, OPERATE, JOBS, ADMIN;

  /** Whether the route is for clients, and not for operators. */
  public boolean isForData() {
    return this == READ || this == WRITE || this == JOBS;
  }

  boolean isMetBy(Permissions permissions) {
    return permissions.admin() || switch (this) {
      case NOTHING, NAME -> true;
      case READ -> !permissions.read().isEmpty() || !permissions.write().isEmpty();
      case WRITE -> !permissions.write().isEmpty();
      case OPERATE -> permissions.operate();
      case JOBS -> permissions.jobs();
      case ADMIN -> false;
    };
  }
}
