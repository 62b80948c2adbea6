package io.flotilla.s3.transport;

import io.flotilla.port.ConnectionPlaces;
import io.flotilla.port.Link;
import io.flotilla.traffic.ClientAddress;
import io.flotilla.traffic.Tenant;
import io.netty.handler.codec.http.HttpRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the requests of one connection in turn. Its thread is never interrupted, because that would close shared files. */
final class Connection {
  private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

  private final Link link;
  private final ConnectionPlaces.Place place;
  private final ClientAddress client;
  private final BlockingServer.Handler handler;
  private final long silenceNanos;
  private final Inbox inbox;
  private final Outbox outbox;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile boolean isBusy;
  private volatile boolean isStopping;
  private boolean isTurnedAway;

  Connection(Link link, ConnectionPlaces places, Buffers buffers, Duration silenceTimeout, BlockingServer.Handler handler) {
    this.link = link;
    this.place = places.newPlace(link, () -> !isBusy);
    this.client = ClientAddress.of(link.peer());
    this.handler = handler;
    silenceNanos = silenceTimeout.toNanos();
    inbox = new Inbox(link.channel(), buffers.inboxBytes);
    outbox = new Outbox(link.channel(), buffers.writeBytes, silenceNanos);
    link.channel().pipeline().addLast(inbox);
  }

  /** The result completes when the connection has ended. */
  CompletableFuture<Void> start() {
    Thread.ofVirtual().name("flotilla-s3").start(this::run);
    return ended;
  }

  /** Ends the connection after its current request. */
  CompletableFuture<Void> stop() {
    isStopping = true;
    if (!isBusy) {
      inbox.end();
    }
    return ended;
  }

  boolean takesMoreRequests() {
    return !isStopping && !isTurnedAway;
  }

  boolean hasTls() {
    return link.tlsSession().isPresent();
  }

  ClientAddress client() {
    return client;
  }

  private InetSocketAddress peer() {
    return link.peer();
  }

  /** Without a place, the connection ends after this request. */
  boolean maybeTakePlace(String user) {
    place.maybeTake(Tenant.of(user, client.host()));
    isTurnedAway = !place.isTaken();
    return place.isTaken();
  }

  void disconnect() {
    link.closeSoon();
  }

  private void run() {
    try (RequestReader reader = new RequestReader(inbox, silenceNanos)) {
      serve(reader);
    } catch (IOException broken) {
      LOG.debug("The connection from {} has ended: {}", peer(), broken.toString());
    } catch (RuntimeException bug) {
      LOG.error("The connection from {} has failed", peer(), bug);
    } finally {
      outbox.finish();
      close();
      inbox.release();
      ended.complete(null);
    }
  }

  private void serve(RequestReader reader) throws IOException {
    while (!isStopping) {
      Exchange exchange = new Exchange(this, nextRequest(reader), reader, outbox);
      isBusy = true;
      handler.handle(exchange);
      isBusy = false;
      if (!exchange.isAnswered()) {
        return;
      }
      if (!exchange.keepsAlive()) {
        linger();
        return;
      }
    }
  }

  private HttpRequest nextRequest(RequestReader reader) throws IOException {
    long earlierBytes = reader.receivedBytes();
    try {
      return reader.nextRequest();
    } catch (SocketTimeoutException silence) {
      if (reader.receivedBytes() > earlierBytes) {
        handler.onHeadTimedOut(client);
      }
      throw silence;
    }
  }

  /**
   * Discards what the client still sends. Closing a socket with unread bytes resets it, and a client that sends its whole
   * body before it reads would never see why it was refused (RFC 9112 §9.6).
   */
  private void linger() throws IOException {
    outbox.awaitSent();
    link.shutDownOutput();
    long deadlineNanos = System.nanoTime() + silenceNanos;
    while (!isStopping && deadlineNanos - System.nanoTime() > 0) {
      inbox.take(deadlineNanos).release();
    }
  }

  private void close() {
    inbox.end();
    if (link.channel().isOpen()) {
      var _ = link.channel().close();
    }
  }
}
