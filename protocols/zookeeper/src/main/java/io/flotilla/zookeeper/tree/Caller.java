package io.flotilla.zookeeper.tree;

import io.flotilla.zookeeper.wire.Acl;
import io.flotilla.zookeeper.wire.Identity;
import java.util.List;
import java.util.stream.Stream;

/**
 * The identities of a connection.
 *
 * @param isSuperUser whether it passes all checks
 */
public record Caller(List<Identity> identities, boolean isSuperUser) {
  public Caller {
    identities = List.copyOf(identities);
  }

  /** The sum of what the list grants. */
  public int permissionsIn(List<Acl> acl) {
    int permissions = isSuperUser ? Acl.ALL : 0;
    for (Acl entry : acl) {
      permissions |= is(entry.identity()) ? entry.permissions() : 0;
    }
    return permissions;
  }

  /** Whether an entry for this identity applies to the caller. */
  public boolean is(Identity named) {
    if (DigestForm.lacksHash(named)) {
      return false; // Otherwise it would match a placeholder, which needs no password.
    }
    if (named.scheme().equals(Identity.IP)) {
      return identities.stream().anyMatch(own -> own.scheme().equals(Identity.IP) && AddressRange.contains(named.id(), own.id()));
    }
    return named.equals(Identity.ANYONE) || identities.contains(named)
        || (named.scheme().equals(Identity.DIGEST) && identities.contains(new Identity(Identity.DIGEST_ALIAS, named.id())));
  }

  /** One identity for each login. */
  Stream<Identity> withoutAliases() {
    return identities.stream().filter(own -> !own.scheme().equals(Identity.DIGEST_ALIAS));
  }
}
