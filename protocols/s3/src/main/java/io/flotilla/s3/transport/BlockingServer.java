package io.flotilla.s3.transport;

import io.flotilla.net.ConnectionLimit;
import io.flotilla.port.ConnectionPlaces;
import io.flotilla.port.Link;
import io.flotilla.port.RefusedConnections;
import io.flotilla.port.ServerTls;
import io.flotilla.port.TcpServer;
import io.flotilla.port.loop.EventLoops;
import io.flotilla.tls.TlsFiles;
import io.flotilla.traffic.ClientAddress;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** Listens on a port, and gives each connection a virtual thread. Thread-safe. */
public final class BlockingServer {
  /** The direct memory that does not depend on the number of connections. */
  public static final long FIXED_DIRECT_BYTES = Outbox.ALL_WIDE_BYTES + 2 * TcpServer.BUFFER_CHUNK_BYTES;

  private static final int BACKLOG = 1024;
  private static final int THREADS = Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 4);
  private static final int MIN_READ_BYTES = 8 << 10;
  private static final Duration STOP_LIMIT = Duration.ofSeconds(5);

  /** Answers requests, on many threads at once. */
  @FunctionalInterface
  public interface Handler {
    /** If this throws, or leaves the response incomplete, the connection is closed. */
    void handle(Exchange exchange) throws IOException;

    /** The connection is closed, because a request has begun but its head is late. An idle connection is not reported. */
    default void onHeadTimedOut(ClientAddress client) {}

    default RefusedConnections refusedConnections() {
      return RefusedConnections.UNREPORTED;
    }
  }

  private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
  /** Not those of the node, because large bodies would delay its heartbeats. */
  private final EventLoops loops = new EventLoops("flotilla-s3-port", THREADS);
  private final TcpServer server;

  /** Throws an {@link IOException} if the port cannot be used. */
  public BlockingServer(InetSocketAddress address, Optional<TlsFiles> tls, ConnectionLimit limit, ConnectionPlaces places,
      int withLargeBuffers, Duration silenceTimeout, Handler handler, BooleanSupplier admitsClients) throws IOException {
    TcpServer.Setup setup = new TcpServer.Setup(loops.all(), address, BACKLOG,
        tls.map(files -> new ServerTls(files, false)), Optional.of(limit));
    server = listen(setup, new TcpServer.Protocol() {
      @Override
      public boolean isOpen() {
        return admitsClients.getAsBoolean();
      }

      @Override
      public RefusedConnections refusedConnections() {
        return handler.refusedConnections();
      }

      @Override
      public void configure(ServerBootstrap bootstrap) {
        setBuffers(bootstrap.childOption(ChannelOption.ALLOW_HALF_CLOSURE, true));
      }

      @Override
      public CompletionStage<?> serve(Link link) {
        Buffers buffers = connections.size() < withLargeBuffers ? Buffers.LARGE : Buffers.SMALL;
        link.channel().config()
            .setRecvByteBufAllocator(new AdaptiveRecvByteBufAllocator(MIN_READ_BYTES, MIN_READ_BYTES, buffers.readBytes));
        Connection connection = new Connection(link, places, buffers, silenceTimeout, handler);
        connections.add(connection);
        return connection.start().thenRun(() -> connections.remove(connection));
      }
    });
  }

  private TcpServer listen(TcpServer.Setup setup, TcpServer.Protocol protocol) throws IOException {
    try {
      return new TcpServer(setup, protocol);
    } catch (IOException unusable) {
      var _ = loops.close();
      throw unusable;
    }
  }

  private static void setBuffers(ServerBootstrap bootstrap) {
    bootstrap
        .childOption(ChannelOption.ALLOCATOR, new PooledByteBufAllocator(true, THREADS, THREADS,
            PooledByteBufAllocator.defaultPageSize(), PooledByteBufAllocator.defaultMaxOrder(), 0, 0, false));
  }

  public int port() {
    return server.address().getPort();
  }

  /** Closes idle connections at once, and gives running requests a few seconds to finish. */
  public CompletionStage<?> stop() {
    return server.stop(() -> CompletableFuture.allOf(connections.stream().map(Connection::stop).toArray(CompletableFuture<?>[]::new)), STOP_LIMIT)
        .thenCompose(_ -> loops.close());
  }
}
