package io.flotilla.client.internal;

import java.io.IOException;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;

/** The connections to one URL. Each has a thread. Thread-safe. */
final class Connections {
  private final URI url;
  private final Addresses addresses;
  private final Tokens tokens;
  private final Optional<SSLContext> tls;
  private final String commonHeaders;
  private final Executor threads;
  /** The last one was used last, so the others can reach their idle limit. */
  private final Deque<Connection> idle = new ArrayDeque<>();
  private boolean isClosed;

  Connections(URI url, Tokens tokens, Optional<SSLContext> tls, Executor threads) {
    this.url = url;
    this.addresses = new Addresses(url.getHost());
    this.tokens = tokens;
    this.tls = tls;
    this.commonHeaders = "Host: " + url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort()) + "\r\n"
        + "User-Agent: flotilla-client\r\n"; // Some firewalls refuse a request without one.
    this.threads = threads;
  }

  URI url() {
    return url;
  }

  Addresses addresses() {
    return addresses;
  }

  /** An attempt that began in this turn has failed or is silent. Later ones go to the host's next address, if it has one. */
  synchronized void leaveAddress(long turn) {
    if (addresses.maybeEndTurn(turn)) {
      closeIdle();
    }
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
    return commonHeaders + tokens.current().map(text -> "Authorization: Bearer " + text + "\r\n").orElse("");
  }

  Executor threads() {
    return threads;
  }

  /** Sends on an idle connection, or on a new one. Does not block. */
  void send(Exchange exchange) {
    Connection connection;
    boolean isNew;
    synchronized (this) {
      isNew = idle.isEmpty();
      connection = isNew ? new Connection(this) : idle.removeLast();
      connection.exchange = Optional.of(exchange);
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
    return !isClosed && connection.turn == addresses.turn() && idle.add(connection);
  }

  /** Returns whether the connection was idle. Then it gets no further exchange. */
  synchronized boolean maybeRetire(Connection connection) {
    return idle.remove(connection);
  }

  /** The connection has ended. Returns its latest exchange, which may lack its answer. */
  synchronized Optional<Exchange> remove(Connection connection) {
    idle.remove(connection);
    return connection.exchange;
  }

  /** Behind a load balancer, a lost machine leaves idle connections that are open but dead. So call this after a silence. */
  synchronized void closeIdle() {
    idle.forEach(Connection::close);
    idle.clear();
  }

  /** From now on, each connection ends with its exchange. */
  synchronized void close() {
    isClosed = true;
    closeIdle();
  }
}
