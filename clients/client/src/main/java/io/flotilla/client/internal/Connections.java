package io.flotilla.client.internal;

import java.io.IOException;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;

/** The connections to one URL. Each has a thread. Thread-safe. */
final class Connections {
  private final URI url;
  private final Optional<SSLContext> tls;
  private final String commonHeaders;
  private final Executor threads;
  private final Set<Connection> open = new HashSet<>();
  /** The last one was used last, so the others can reach their idle limit. */
  private final Deque<Connection> idle = new ArrayDeque<>();
  private boolean isClosed;

  Connections(URI url, Optional<String> token, Optional<SSLContext> tls, Executor threads) {
    this.url = url;
    this.tls = tls;
    this.commonHeaders = "Host: " + url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort()) + "\r\n"
        + "User-Agent: flotilla-client\r\n" // Some firewalls refuse a request without one.
        + token.map(text -> "Authorization: Bearer " + text + "\r\n").orElse("");
    this.threads = threads;
  }

  URI url() {
    return url;
  }

  SSLContext tlsContext() throws IOException {
    try {
      return tls.isPresent() ? tls.get() : SSLContext.getDefault();
    } catch (NoSuchAlgorithmException e) {
      throw new IOException("the JVM's settings for TLS are unusable", e);
    }
  }

  /** The lines that each request has. */
  String commonHeaders() {
    return commonHeaders;
  }

  Executor threads() {
    return threads;
  }

  /** Sends on an idle connection, or on a new one. Does not block. */
  void send(Exchange exchange) {
    Connection connection;
    boolean isNew;
    boolean isTooLate;
    synchronized (this) {
      isNew = idle.isEmpty();
      isTooLate = isClosed;
      connection = isNew ? new Connection(this) : idle.removeLast();
      connection.exchange = Optional.of(exchange);
      open.add(connection);
    }
    if (isTooLate) {
      connection.close();
    }
    if (isNew) {
      threads.execute(() -> connection.run(exchange));
    } else {
      connection.send(exchange);
    }
  }

  /** The connection's exchange has ended. Returns false if the connection is no longer needed. */
  synchronized boolean onIdle(Connection connection) {
    connection.exchange = Optional.empty();
    return !isClosed && idle.add(connection);
  }

  /** Returns whether the connection was idle. Then it gets no further exchange. */
  synchronized boolean maybeRetire(Connection connection) {
    return idle.remove(connection);
  }

  /** The connection has ended. Returns its latest exchange, which may lack its answer. */
  synchronized Optional<Exchange> remove(Connection connection) {
    open.remove(connection);
    idle.remove(connection);
    return connection.exchange;
  }

  /** Behind a load balancer, a lost machine leaves idle connections that are open but dead. So call this after a silence. */
  synchronized void closeIdle() {
    idle.forEach(Connection::close);
    idle.clear();
  }

  synchronized void close() {
    isClosed = true;
    idle.clear();
    open.forEach(Connection::close);
  }
}
