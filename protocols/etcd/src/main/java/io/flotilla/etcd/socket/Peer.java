package io.flotilla.etcd.socket;

import io.flotilla.port.ConnectionPlaces;
import io.flotilla.port.Link;
import io.flotilla.port.budget.User;
import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.Tenant;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/** One connection, with the common name in its client's certificate. */
final class Peer {
  final Link link;
  final ClientAddress address;
  final Accounts accounts;
  /** Empty until a caller has proved a name. */
  Optional<User> user = Optional.empty();
  final Optional<String> certificateName;
  final ConnectionPlaces.Place place;
  final AtomicInteger openCalls = new AtomicInteger();
  boolean isTurnedAway;
  private boolean isFlushDue;

  Peer(Link link, Accounts accounts, ConnectionPlaces places, Optional<String> certificateName) {
    this.link = link;
    address = ClientAddress.of(link.peer());
    this.accounts = accounts;
    place = places.newPlace(link, () -> openCalls.get() == 0);
    this.certificateName = certificateName;
  }

  Tenant tenant() {
    return User.tenantOf(user.orElse(User.STRANGER), address.host());
  }

  /** Runs the task on the connection's thread. Returns false if the port has stopped. Thread-safe. */
  boolean execute(Runnable task) {
    try {
      link.channel().eventLoop().execute(task);
      return true;
    } catch (RejectedExecutionException _) {
      return false;
    }
  }

  /** The responses that are already waiting for this thread leave with the same system call. */
  void flushSoon() {
    if (!isFlushDue) {
      isFlushDue = execute(() -> {
        isFlushDue = false;
        link.channel().flush();
      });
    }
  }
}
