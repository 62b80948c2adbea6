package io.flotilla.simulation.scenario.etcd;

import io.flotilla.cluster.access.AccessList;
import io.flotilla.cluster.access.AccessMode;
import io.flotilla.cluster.access.Users;
import io.flotilla.etcd.gateway.Access;
import io.flotilla.etcd.gateway.Audit;
import java.time.Instant;
import java.util.Optional;

/** The access checks of a simulated gateway, which has neither a local token nor an audit log. */
final class SimulatedAccess {
  static final Access INSECURE = of(AccessMode.INSECURE, AccessList.EMPTY);

  private static final class NoAudit implements Audit {
    @Override
    public void onRefused(Event event) {}

    @Override
    public void onAdministered(Event event) {}

    @Override
    public boolean onWrongToken(String address) {
      return false;
    }
  }

  private SimulatedAccess() {}

  static Access of(AccessMode mode, AccessList users) {
    return new Access(new Users(mode, "", () -> Optional.of(users), () -> Instant.EPOCH), new NoAudit());
  }
}
