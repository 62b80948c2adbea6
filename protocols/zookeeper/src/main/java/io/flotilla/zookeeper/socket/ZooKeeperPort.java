package io.flotilla.zookeeper.socket;

import io.flotilla.cluster.node.Service;
import io.flotilla.port.Link;
import io.flotilla.port.RefusedConnections;
import io.flotilla.port.ServerTls;
import io.flotilla.port.TcpServer;
import io.flotilla.port.loop.EventLoops;
import io.flotilla.tls.TlsFiles;
import io.flotilla.traffic.ClientPort;
import io.flotilla.zookeeper.gateway.CloseReason;
import io.flotilla.zookeeper.gateway.Gateway;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens for ZooKeeper's clients, on one event loop. It is a service only so that it is stopped with the node. Thread-safe. */
public final class ZooKeeperPort implements Service {
  private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperPort.class);
  /** When a node fails, all its clients connect to the others at once. */
  private static final int BACKLOG = 4096;
  private static final Duration STOP_LIMIT = Duration.ofSeconds(5);

  private final OpenSockets sockets;
  private final TcpServer server;

  /** Throws an {@link IllegalArgumentException} if the port or a file of TLS cannot be used. */
  public ZooKeeperPort(PortSettings settings, EventLoops loops, Gateway gateway, FourLetterWords words,
      BooleanSupplier admitsClients) {
    sockets = new OpenSockets(settings);
    server = listen(settings, loops, new TcpServer.Protocol() {
      @Override
      public boolean isOpen() {
        return admitsClients.getAsBoolean();
      }

      @Override
      public RefusedConnections refusedConnections() {
        return RefusedConnections.of(ClientPort.ZOOKEEPER, gateway.requests(), "flotilla.zookeeper.tls");
      }

      @Override
      public void configure(ServerBootstrap bootstrap) {
        bootstrap.childOption(ChannelOption.AUTO_CLOSE, false) // After a failed write, the client's last requests may still be unread.
            .childOption(ChannelOption.ALLOCATOR, sockets.buffers())
            .childOption(ChannelOption.RECVBUF_ALLOCATOR, sockets.readSizes());
      }

      @Override
      public CompletionStage<?> serve(Link link) {
        link.channel().pipeline().addLast(new NettySocket(link, settings, sockets, gateway, words));
        return link.closed();
      }
    });
    var _ = server.threads().scheduleWithFixedDelay(sockets.room()::endStalled, 1, 1, TimeUnit.SECONDS);
    LOG.info("Serving ZooKeeper's clients at {}:{}{}", settings.host(), settings.port(), settings.tls().isPresent() ? " with TLS" : "");
  }

  /** {@link OpenSockets} limits the connections, because the metrics state why each one was closed. */
  private static TcpServer listen(PortSettings settings, EventLoops loops, TcpServer.Protocol protocol) {
    Optional<ServerTls> tls = settings.tls().map(files -> new ServerTls(new TlsFiles(files), settings.acceptsCertificates()));
    InetSocketAddress address = new InetSocketAddress(settings.host(), settings.port());
    try {
      return new TcpServer(new TcpServer.Setup(loops.one(), address, BACKLOG, tls, Optional.empty()), protocol);
    } catch (IOException unusable) {
      throw new IllegalArgumentException("port %d of %s, for ZooKeeper's clients, cannot be used: %s"
          .formatted(settings.port(), settings.host(), unusable.getMessage()), unusable);
    }
  }

  /** Never completes once the port has stopped. */
  public CompletionStage<PortStatus> status() {
    try {
      return CompletableFuture.supplyAsync(sockets::status, server.threads());
    } catch (RejectedExecutionException _) {
      return new CompletableFuture<>();
    }
  }

  /** Closes all connections. Their sessions go on at other nodes. */
  @Override
  public CompletionStage<?> stop() {
    return server.stop(() -> CompletableFuture.runAsync(() -> sockets.closeAll(CloseReason.NODE_STOPPING), server.threads()), STOP_LIMIT);
  }
}
