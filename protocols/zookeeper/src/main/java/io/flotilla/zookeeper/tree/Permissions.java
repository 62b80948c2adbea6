package io.flotilla.zookeeper.tree;

import io.flotilla.zookeeper.wire.Acl;
import io.flotilla.zookeeper.wire.ErrorCode;
import java.util.IdentityHashMap;
import java.util.List;

/** What the caller of one request batch may do. Each ACL is read only once, because a {@code multi} can check a long one in each part. */
final class Permissions {
  private final Caller caller;
  private final IdentityHashMap<List<Acl>, Integer> granted = new IdentityHashMap<>(2);

  Permissions(Caller caller) {
    this.caller = caller;
  }

  /** Whether the list grants at least one of the permissions. */
  boolean allow(int permissions, List<Acl> acl) {
    return (granted.computeIfAbsent(acl, caller::permissionsIn) & permissions) != 0;
  }

  void require(int permissions, List<Acl> acl) throws Refusal {
    Refusal.unless(allow(permissions, acl), ErrorCode.NO_AUTH);
  }
}
