package io.flotilla.etcd.socket;

import io.flotilla.cluster.node.Service;
import io.flotilla.etcd.gateway.Gateway;
import io.flotilla.net.ConnectionLimit;
import io.flotilla.port.AllowedHosts;
import io.flotilla.port.Link;
import io.flotilla.port.RefusedConnections;
import io.flotilla.port.ServerTls;
import io.flotilla.port.TcpServer;
import io.flotilla.port.loop.EventLoops;
import io.flotilla.tls.TlsFiles;
import io.flotilla.traffic.ClientPort;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens for etcd's clients. It is a service only so that it is stopped with the node. Thread-safe. */
public final class EtcdPort implements Service {
  private static final Logger LOG = LoggerFactory.getLogger(EtcdPort.class);
  /** When a node fails, all its clients connect to the others at once. */
  private static final int BACKLOG = 4096;
  private static final Duration STOP_LIMIT = Duration.ofSeconds(5);
  private static final int MIN_READ_BYTES = 2 * 1024;
  /** What a connection reads in one turn of its thread. Netty's 1 MiB could hold over 20,000 calls of HTTP/2. */
  private static final int TURN_BYTES = 16 * 1024;
  /** The Go client refuses a server that does not choose h2. */
  private static final List<String> PROTOCOLS = List.of("h2", "http/1.1");

  /** Tells a connection to take no more requests, and to close when it has answered those in progress. */
  enum Stopping { INSTANCE }

  /** The figures of the port at one moment. */
  public record Status(int connections, int calls, long requestBytes) {}

  private final Gateway gateway;
  private final Requests requests;
  private final ChannelGroup connections = new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE);
  private final TcpServer server;

  /** Throws an {@link IllegalArgumentException} if the port or a file of TLS cannot be used. */
  public EtcdPort(PortSettings settings, AllowedHosts hosts, EventLoops loops, Gateway gateway, PortMetrics metrics,
      BooleanSupplier admitsClients) {
    this.gateway = gateway;
    requests = new Requests(settings, hosts.forPort(settings.tls().isPresent()), gateway, metrics);
    server = listen(settings, loops, new TcpServer.Protocol() {
      @Override
      public boolean isOpen() {
        return admitsClients.getAsBoolean();
      }

      @Override
      public RefusedConnections refusedConnections() {
        return RefusedConnections.of(ClientPort.ETCD, gateway.listener(), "flotilla.etcd.tls");
      }

      @Override
      public void configure(ServerBootstrap bootstrap) {
        bootstrap.childOption(ChannelOption.RECVBUF_ALLOCATOR,
            new AdaptiveRecvByteBufAllocator(MIN_READ_BYTES, MIN_READ_BYTES, TURN_BYTES).maxMessagesPerRead(1));
      }

      @Override
      public CompletionStage<?> serve(Link link) {
        connections.add(link.channel());
        link.channel().pipeline().addLast(new ProtocolChooser(link, requests));
        return link.closed();
      }
    });
    var _ = server.threads().scheduleWithFixedDelay(requests.memory()::endStalled, 1, 1, TimeUnit.SECONDS);
    LOG.info("Serving etcd's clients at {}:{}{}", settings.host(), settings.port(),
        settings.tls().isPresent() ? " with TLS" : "");
  }

  private static TcpServer listen(PortSettings settings, EventLoops loops, TcpServer.Protocol protocol) {
    Optional<ServerTls> tls =
        settings.tls().map(files -> new ServerTls(new TlsFiles(files), !files.authorities().isEmpty(), PROTOCOLS));
    ConnectionLimit limit = new ConnectionLimit(Requests.MAX_CONNECTIONS,
        open -> settings.connections().holdUpTo(open) + TcpServer.SPARE_CONNECTIONS, System::nanoTime);
    InetSocketAddress address = new InetSocketAddress(settings.host(), settings.port());
    try {
      return new TcpServer(new TcpServer.Setup(loops.all(), address, BACKLOG, tls, Optional.of(limit)), protocol);
    } catch (IOException unusable) {
      throw new IllegalArgumentException("port %d of %s, for etcd's clients, cannot be used: %s"
          .formatted(settings.port(), settings.host(), unusable.getMessage()), unusable);
    }
  }

  public Status status() {
    return new Status(connections.size(), requests.calls(), requests.memory().heldBytes());
  }

  /** Answers the requests in progress. Watchers and waiting clients continue at other nodes. */
  @Override
  public CompletionStage<?> stop() {
    return server.stop(() -> {
      CompletableFuture<Void> closed = new CompletableFuture<>();
      var _ = connections.newCloseFuture().addListener(_ -> closed.complete(null));
      connections.forEach(channel -> channel.pipeline().fireUserEventTriggered(Stopping.INSTANCE));
      return gateway.stop().thenCompose(_ -> closed);
    }, STOP_LIMIT);
  }
}
