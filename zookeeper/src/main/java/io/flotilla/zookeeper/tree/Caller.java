package io.flotilla.zookeeper.tree;

import io.flotilla.zookeeper.wire.Acl;
import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.Identity;
import java.util.List;

/**
 * The identities of a connection.
 *
 * @param isSuperUser whether it passes all checks
 */
public record Caller(List<Identity> identities, boolean isSuperUser) {
  public Caller {
    identities = List.copyOf(identities);
  }

  /** Whether the list grants at least one of the permissions. */
  public boolean may(int permissions, List<Acl> acl) {
    for (Acl entry : acl) {
      if ((entry.permissions() & permissions) != 0 && is(entry.identity())) {
        return true;
      }
    }
    return isSuperUser;
  }

  /** Whether an entry for this identity applies to the caller. */
  public boolean is(Identity named) {
    if (named.scheme().equals(Identity.IP)) {
      return identities.stream().anyMatch(own -> own.scheme().equals(Identity.IP) && AddressRange.contains(named.id(), own.id()));
    }
    return named.equals(Identity.ANYONE) || identities.contains(named);
  }

  void require(int permissions, List<Acl> acl) throws Refusal {
    Refusal.unless(may(permissions, acl), ErrorCode.NO_AUTH);
  }
}
