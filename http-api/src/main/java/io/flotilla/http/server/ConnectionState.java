package io.flotilla.http.server;

import io.flotilla.http.Caller;
import io.flotilla.http.ClientConnection;
import io.flotilla.port.Link;
import io.flotilla.port.budget.Holdings;
import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.Tenant;
import java.util.concurrent.Executor;

/** What other threads may know of a {@link RestConnection}, and its place among those of its user. Thread-safe. */
final class ConnectionState implements ClientConnection {
  private final Link link;
  private final ClientAddress address;
  private final Executor thread;
  private final Holdings.Holding holding;
  private volatile Tenant tenant = Tenant.STRANGERS;
  private volatile boolean hasInputEnded;
  private boolean isCounted;
  private boolean isWatching;

  ConnectionState(Link link, ClientAddress address, Executor thread, Holdings.Holding holding) {
    this.link = link;
    this.address = address;
    this.thread = thread;
    this.holding = holding;
  }

  @Override
  public Tenant tenant() {
    return tenant;
  }

  @Override
  public void logIn(Caller caller) {
    Tenant proved = Tenant.of(caller.name(), address.host());
    if (!proved.equals(tenant)) {
      tenant = proved;
      updateHolding();
    }
  }

  @Override
  public boolean awaitsResponse() {
    return !hasInputEnded;
  }

  void onInputEnded() {
    hasInputEnded = true;
  }

  @Override
  public Executor thread() {
    return thread;
  }

  @Override
  public synchronized void setWatching(boolean watches) {
    isWatching = watches;
    updateHolding();
  }

  synchronized void setCounted(boolean counts) {
    isCounted = counts;
    updateHolding();
  }

  private synchronized void updateHolding() {
    holding.set(tenant, isCounted && !isWatching ? 1 : 0);
  }

  @Override
  public void close() {
    link.closeSoon();
  }
}
