package io.flotilla.http.server;

import io.flotilla.http.Caller;
import io.flotilla.http.ClientConnection;
import io.flotilla.port.Link;
import io.flotilla.port.budget.Holdings;
import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.Tenant;
import java.util.Optional;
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
  /** Ends the watcher, if the connection has one. */
  private Optional<Runnable> watcher = Optional.empty();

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
    watcher().ifPresent(Runnable::run);
  }

  private synchronized Optional<Runnable> watcher() {
    return watcher;
  }

  @Override
  public Executor thread() {
    return thread;
  }

  @Override
  public void beginWatching(Runnable onClientGone) {
    setWatcher(Optional.of(onClientGone));
    if (hasInputEnded) {
      onClientGone.run();
    }
  }

  @Override
  public void endWatching() {
    setWatcher(Optional.empty());
  }

  private synchronized void setWatcher(Optional<Runnable> next) {
    watcher = next;
    updateHolding();
  }

  synchronized void setCounted(boolean counts) {
    isCounted = counts;
    updateHolding();
  }

  private synchronized void updateHolding() {
    holding.set(tenant, isCounted && watcher.isEmpty() ? 1 : 0);
  }

  @Override
  public void close() {
    link.closeSoon();
  }
}
