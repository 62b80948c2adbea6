package io.flotilla.soak.load;

import io.flotilla.soak.check.LockHolders;
import io.flotilla.soak.check.Rule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLException;

/** Clients that compete for one lock of each kind. The locks are held most of the time, so most faults hit a holder. */
final class Contenders implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(400);

  private final LockHolders ofKey = new LockHolders("A lock");
  private final LockHolders ofZnode = new LockHolders("An ephemeral znode as a lock");
  private final LockHolders ofLease = new LockHolders("A key of etcd with a lease as a lock");
  private final Rule znodeWatchers = new Rule("The watchers of the ephemeral znode learn of its end", "waits");
  private final Rule leaseWatchers = new Rule("The watchers of the key with a lease learn of its end", "waits");
  private final List<Contender> contenders = new ArrayList<>();
  private final List<Worker> workers = new ArrayList<>();

  Contenders(List<Route> routes) throws SSLException {
    for (Route route : routes) {
      add(Service.LOCKS, route, new KeyContender(route.thinClient(), ofKey));
      add(Service.ZNODE_LOCKS, route, new ZnodeContender(route, ofZnode, znodeWatchers));
      add(Service.LEASE_LOCKS, route, new LeaseContender(route, ofLease, leaseWatchers));
    }
  }

  private void add(Service service, Route route, Contender contender) {
    contenders.add(contender);
    workers.add(new Worker(service, "contender", route, 1, PAUSE, _ -> contender.compete()));
  }

  List<Rule> rules() {
    return List.of(ofKey.rule(), ofZnode.rule(), ofLease.rule(), znodeWatchers, leaseWatchers);
  }

  List<Worker> workers() {
    return workers;
  }

  @Override
  public void close() {
    contenders.forEach(Contender::close);
  }
}
