package io.flotilla.port;

import io.flotilla.net.ConnectionLimit;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;

/** One accepted connection. It hides what differs with TLS. Thread-safe, except for the deadline, which belongs to the channel's thread. */
public final class Link {
  private final SocketChannel channel;
  private final InetSocketAddress peer;
  private final Optional<SslHandler> tls;
  private final Optional<ConnectionLimit.Place> place;
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private Optional<Future<?>> deadline = Optional.empty();

  Link(SocketChannel channel, Optional<SslHandler> tls, Optional<ConnectionLimit> limit, RefusedConnections refused) {
    this.channel = channel;
    this.peer = channel.remoteAddress();
    this.tls = tls;
    var _ = channel.closeFuture().addListener(_ -> {
      cancelDeadline();
      closed.complete(null);
    });
    // The limit may choose this very connection, whose protocol has no handlers yet.
    this.place = limit.map(all -> all.admit(peer, () -> {
      refused.onFull(peer, all.setting());
      closeSoon();
    }));
  }

  public SocketChannel channel() {
    return channel;
  }

  public InetSocketAddress peer() {
    return peer;
  }

  public CompletionStage<Void> closed() {
    return closed;
  }

  /** Empty without TLS. It has the client's certificate once the first bytes have been received. */
  public Optional<SSLSession> tlsSession() {
    return tls.map(handler -> handler.engine().getSession());
  }

  /** Replaces the protocols that TLS may choose, best first. Call it before the connection's first bytes are read. */
  public void offerProtocols(String... names) {
    tls.map(SslHandler::engine).ifPresent(engine -> {
      SSLParameters parameters = engine.getSSLParameters();
      parameters.setApplicationProtocols(names);
      engine.setSSLParameters(parameters);
    });
  }

  /** The connection is in use, so new ones no longer displace it. */
  public void keepPlace() {
    place.ifPresent(ConnectionLimit.Place::onHeard);
  }

  void releasePlace() {
    place.ifPresent(ConnectionLimit.Place::release);
  }

  /** Runs the action after this time, unless the connection is closed before. It replaces an earlier deadline. */
  public void setDeadline(Duration delay, Runnable action) {
    cancelDeadline();
    if (channel.isOpen()) {
      deadline = Optional.of(channel.eventLoop().schedule(action, delay.toNanos(), TimeUnit.NANOSECONDS));
    }
  }

  public void cancelDeadline() {
    deadline.ifPresent(timer -> timer.cancel(false));
    deadline = Optional.empty();
  }

  /** Tells the client that nothing more follows. From now on, a new connection may displace this one. */
  public void shutDownOutput() {
    place.ifPresent(ConnectionLimit.Place::onEnding);
    var _ = tls.map(SslHandler::closeOutbound).orElseGet(channel::newSucceededFuture).addListener(_ -> {
      var _ = channel.shutdownOutput();
    });
  }

  /** Closes the socket, and drops what it has not sent. It passes TLS by, which would wait for the client to read its last message. */
  public void closeNow() {
    ChannelHandlerContext first = channel.pipeline().firstContext();
    var _ = first == null ? channel.close() : first.close();
  }

  /** The same, in a later turn of the channel's thread. So the caller may hold a lock, or be inside a handler. */
  public void closeSoon() {
    try {
      channel.eventLoop().execute(this::closeNow);
    } catch (RejectedExecutionException _) {
      // The port has stopped, and has closed this socket.
    }
  }
}
