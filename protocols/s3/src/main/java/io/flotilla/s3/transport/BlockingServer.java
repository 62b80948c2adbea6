package io.flotilla.s3.transport;

import io.flotilla.net.ConnectionLimit;
import io.flotilla.tls.TlsFiles;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;

/** Listens on a port, and gives each connection a virtual thread. Thread-safe. */
public final class BlockingServer {
  private static final int BACKLOG = 1024;
  private static final int THREADS = Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 4);
  private static final int MIN_READ_BYTES = 8 << 10;
  private static final int MAX_READ_BYTES = 128 << 10;
  private static final int STOP_SECONDS = 5;

  /** Answers requests, on many threads at once. */
  @FunctionalInterface
  public interface Handler {
    /** If this throws, or leaves the response incomplete, the connection is closed. */
    void handle(Exchange exchange) throws IOException;
  }

  private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
  private final EventLoopGroup threads =
      new MultiThreadIoEventLoopGroup(THREADS, new DefaultThreadFactory("flotilla-s3-port", true), NioIoHandler.newFactory());
  private final Channel listener;

  /** Throws an {@link IOException} if the port cannot be used. */
  public BlockingServer(InetSocketAddress address, Optional<TlsFiles> tls, ConnectionLimit limit, Duration silenceTimeout,
      Handler handler) throws IOException {
    ChannelFuture bound = bootstrap().childHandler(new ChannelInitializer<SocketChannel>() {
      @Override
      protected void initChannel(SocketChannel channel) {
        tls.ifPresent(files -> channel.pipeline().addLast(tlsHandler(files)));
        Connection connection = new Connection(channel, limit, silenceTimeout, handler);
        connections.add(connection);
        var _ = connection.start().thenRun(() -> connections.remove(connection));
      }
    }).bind(address).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      var _ = stopThreads();
      throw new IOException(bound.cause().getMessage(), bound.cause());
    }
    listener = bound.channel();
  }

  private ServerBootstrap bootstrap() {
    return new ServerBootstrap().group(threads).channel(NioServerSocketChannel.class)
        .option(ChannelOption.SO_BACKLOG, BACKLOG)
        .option(ChannelOption.SO_REUSEADDR, true)
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
        .childOption(ChannelOption.ALLOCATOR, new PooledByteBufAllocator(true, THREADS, THREADS,
            PooledByteBufAllocator.defaultPageSize(), PooledByteBufAllocator.defaultMaxOrder(), 0, 0, false))
        .childOption(ChannelOption.RECVBUF_ALLOCATOR,
            new AdaptiveRecvByteBufAllocator(MIN_READ_BYTES, MIN_READ_BYTES, MAX_READ_BYTES));
  }

  /** The wait for the first request also limits the handshake. */
  private static SslHandler tlsHandler(TlsFiles files) {
    SSLEngine engine = files.context().createSSLEngine();
    engine.setUseClientMode(false);
    SslHandler handler = new SslHandler(engine);
    handler.setHandshakeTimeoutMillis(0);
    return handler;
  }

  public int port() {
    return ((InetSocketAddress) listener.localAddress()).getPort();
  }

  /** Closes idle connections at once, and gives running requests a few seconds to finish. */
  public CompletionStage<?> stop() {
    if (listener.isOpen()) {
      var _ = listener.close();
    }
    return CompletableFuture.allOf(connections.stream().map(Connection::stop).toArray(CompletableFuture<?>[]::new))
        .completeOnTimeout(null, STOP_SECONDS, TimeUnit.SECONDS)
        .thenCompose(_ -> stopThreads());
  }

  private CompletableFuture<Void> stopThreads() {
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    var _ = threads.shutdownGracefully(0, STOP_SECONDS, TimeUnit.SECONDS).addListener(_ -> stopped.complete(null));
    return stopped;
  }
}
