package io.flotilla.http;

import io.flotilla.traffic.Tenant;
import java.util.concurrent.Executor;

/** The connection of a request, as its handler sees it. Thread-safe. */
public interface ClientConnection {
  /** The latest caller, because a proxy may serve several. */
  Tenant tenant();

  void logIn(Caller caller);

  /** False once the client has closed its side. */
  boolean awaitsResponse();

  Executor thread();

  /** While it has a watcher, the connection counts only as that. {@code onClientGone} runs once the client has closed its side. */
  void beginWatching(Runnable onClientGone);

  void endWatching();

  void close();
}
