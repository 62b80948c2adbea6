package io.flotilla.client.internal;

import java.io.IOException;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;

/**
 * The connections to one URL. Each has a thread, which is virtual for watches and lock waiters, because a program may have
 * thousands. Other calls use other connections. Otherwise an application that occupies all carriers could delay the renewal of a lease
 * or of a cache's hold. Thread-safe.
 */
final class Connections {
  private final URI url;
  private final Addresses addresses;
  private final Tokens tokens;
  private final Optional<SSLContext> tls;
  private final String commonHeaders;
  private final Executor threads;
  /** The last one was used last, so the others can reach their idle limit. */
  private final Deque<Connection> idle = new ArrayDeque<>();
  private final Deque<Connection> idleVirtual = new ArrayDeque<>();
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
  void send(Exchange exchange, boolean isVirtual) {
    Connection connection;
    boolean isNew;
    synchronized (this) {
      isNew = idle(isVirtual).isEmpty();
      connection = isNew ? new Connection(this, isVirtual) : idle(isVirtual).removeLast();
      connection.exchange = Optional.of(exchange);
    }
    if (!isNew) {
      connection.send(exchange);
    } else if (isVirtual) {
      Thread.ofVirtual().name("flotilla-client-poll").start(() -> connection.run(exchange));
    } else {
      threads.execute(() -> connection.run(exchange));
    }
  }

  private Deque<Connection> idle(boolean isForLongPolls) {
    return isForLongPolls ? idleVirtual : idle;
  }

  /** The connection's exchange has ended. Returns false if the connection is no longer needed. */
  synchronized boolean onIdle(Connection connection) {
    connection.exchange = Optional.empty();
    return !isClosed && connection.turn == addresses.turn() && idle(connection.isForLongPolls).add(connection);
  }

  /** Returns whether the connection was idle. Then it gets no further exchange. */
  synchronized boolean maybeRetire(Connection connection) {
    return idle(connection.isForLongPolls).remove(connection);
  }

  /** The connection has ended. Returns its latest exchange, which may lack its answer. */
  synchronized Optional<Exchange> remove(Connection connection) {
    idle(connection.isForLongPolls).remove(connection);
    return connection.exchange;
  }

  /** Behind a load balancer, a lost machine leaves idle connections that are open but dead. So call this after a silence. */
  synchronized void closeIdle() {
    for (Deque<Connection> connections : List.of(idle, idleVirtual)) {
      connections.forEach(Connection::close);
      connections.clear();
    }
  }

  /** From now on, each connection ends with its exchange. */
  synchronized void close() {
    isClosed = true;
    closeIdle();
  }
}
