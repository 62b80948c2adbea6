package io.flotilla.http;

import io.flotilla.traffic.Tenant;
import java.util.concurrent.Executor;

/** A connection of one user, without a socket. */
final class FakeConnection implements ClientConnection {
  private final String user;
  private boolean isClosed;

  FakeConnection(String user) {
    this.user = user;
  }

  @Override
  public Tenant tenant() {
    return Tenant.of(user, "");
  }

  @Override
  public void logIn(Caller caller) {}

  @Override
  public boolean awaitsResponse() {
    return !isClosed;
  }

  @Override
  public Executor thread() {
    return Runnable::run;
  }

  @Override
  public void beginWatching(Runnable onClientGone) {}

  @Override
  public void endWatching() {}

  @Override
  public void close() {
    isClosed = true;
  }
}
