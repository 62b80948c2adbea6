package io.flotilla.port;

import io.flotilla.net.ConnectionLimit;
import io.flotilla.port.loop.PortThreads;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import jdk.net.ExtendedSocketOptions;

/** Listens on a port, and passes each connection to a protocol. Thread-safe. */
public final class TcpServer {
  /** The most probes that a port serves at a time beyond its limit of connections. */
  public static final int SPARE_CONNECTIONS = 16;
  /** Netty takes direct memory in chunks of this size. */
  public static final long BUFFER_CHUNK_BYTES = 4 << 20;

  /** Between two such turns, a thread serves all its connections. With Netty's 16, a burst of clients would wait for many of those rounds. */
  private static final int ACCEPTS_IN_A_ROW = 256;
  /**
   * The kernel probes a silent connection after 15 s, and closes it after three probes 5 s apart. With its default of two
   * hours, a client that has vanished would keep its watchers and its place for so long.
   */
  private static final Map<SocketOption<Integer>, Integer> KEEP_ALIVE = Map.of(ExtendedSocketOptions.TCP_KEEPIDLE, 15,
      ExtendedSocketOptions.TCP_KEEPINTERVAL, 5, ExtendedSocketOptions.TCP_KEEPCOUNT, 3);

  /**
   * What differs between ports.
   *
   * @param backlog connections that the kernel queues until they are accepted
   * @param limit empty if the protocol counts the connections itself
   */
  public record Setup(PortThreads threads, InetSocketAddress address, int backlog, Optional<ServerTls> tls,
      Optional<ConnectionLimit> limit) {}

  /** What a port does with its connections. */
  public interface Protocol {
    /** Sets further options of the connections, such as their buffers. */
    default void configure(ServerBootstrap bootstrap) {}

    /** If not, a new connection is closed before any of its bytes are read. So its client tries again. */
    default boolean isOpen() {
      return true;
    }

    /** Gets the connections that exceed the limit, or whose TLS handshake fails. It is called once. */
    default RefusedConnections refusedConnections() {
      return RefusedConnections.UNREPORTED;
    }

    /**
     * Adds the protocol's handlers to a new connection, on its thread.
     *
     * @return completes when the connection is closed and holds no more memory. Until then it counts towards the limit
     */
    CompletionStage<?> serve(Link link);
  }

  private final Setup setup;
  private final Protocol protocol;
  private final RefusedConnections refused;
  private final Channel listener;
  private final Set<Link> open = ConcurrentHashMap.newKeySet();
  private volatile boolean isClosed;

  /** Throws an {@link IOException} if the port cannot be used. */
  @SuppressWarnings("deprecation") // An application that embeds a node may have Netty 4.1, which lacks the newer names.
  public TcpServer(Setup setup, Protocol protocol) throws IOException {
    this.setup = setup;
    this.protocol = protocol;
    this.refused = protocol.refusedConnections();
    ServerBootstrap bootstrap = new ServerBootstrap().group(setup.threads().loops()).channel(NioServerSocketChannel.class)
        .option(ChannelOption.SO_BACKLOG, setup.backlog())
        .option(ChannelOption.SO_REUSEADDR, true)
        .option(ChannelOption.RCVBUF_ALLOCATOR, new ServerChannelRecvByteBufAllocator().maxMessagesPerRead(ACCEPTS_IN_A_ROW))
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childOption(ChannelOption.SO_KEEPALIVE, true)
        .childHandler(new ChannelInitializer<SocketChannel>() {
          @Override
          protected void initChannel(SocketChannel channel) {
            onAccepted(channel);
          }
        });
    KEEP_ALIVE.forEach((option, value) -> bootstrap.childOption(NioChannelOption.of(option), value));
    protocol.configure(bootstrap);
    ChannelFuture bound = bootstrap.bind(setup.address()).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException(setup.address().isUnresolved() ? "the host is unknown" : bound.cause().getMessage(), bound.cause());
    }
    listener = bound.channel();
  }

  private void onAccepted(SocketChannel channel) {
    if (!protocol.isOpen()) {
      var _ = channel.close();
      return;
    }
    Optional<SslHandler> tls = setup.tls()
        .map(on -> TlsLayer.addTo(channel, on.newEngine(channel.remoteAddress()), setup.threads().handshakes()));
    Link link = new Link(channel, tls, setup.limit(), refused);
    tls.ifPresent(handler -> reportFailure(handler.handshakeFuture(), link));
    open.add(link);
    var _ = link.closed().thenRun(() -> open.remove(link));
    var _ = protocol.serve(link).thenRun(link::releasePlace);
    if (isClosed) {
      link.closeSoon();
    }
  }

  private void reportFailure(Future<?> handshake, Link link) {
    var _ = handshake.addListener(ended -> {
      if (!ended.isSuccess()) {
        refused.onHandshakeFailed(link.peer(), ended.cause());
      }
    });
  }

  /** With the real port, also if the setup has 0. */
  public InetSocketAddress address() {
    return (InetSocketAddress) listener.localAddress();
  }

  /** Runs tasks on the threads of the connections. It rejects them once the loops are closed. */
  public ScheduledExecutorService threads() {
    return setup.threads().loops();
  }

  /** Accepts no more connections, lets the protocol finish its work for a limited time, and then closes all that are left. */
  public CompletionStage<Void> stop(Supplier<CompletionStage<?>> finish, Duration limit) {
    var _ = closeListener();
    return finish.get().toCompletableFuture().copy().completeOnTimeout(null, limit.toNanos(), TimeUnit.NANOSECONDS).thenCompose(_ -> close());
  }

  /** Closes the port and all connections at once. The threads keep running, because other ports may use them. */
  public CompletionStage<Void> close() {
    isClosed = true;
    CompletableFuture<Void> unbound = closeListener();
    List<Link> links = List.copyOf(open);
    links.forEach(Link::closeSoon);
    return unbound.thenCompose(_ ->
        CompletableFuture.allOf(links.stream().map(link -> link.closed().toCompletableFuture()).toArray(CompletableFuture<?>[]::new)));
  }

  /** The kernel keeps the port until the thread next looks at its sockets, which it does before its scheduled tasks. */
  private CompletableFuture<Void> closeListener() {
    CompletableFuture<Void> unbound = new CompletableFuture<>();
    try {
      listener.eventLoop().execute(() -> {
        var _ = listener.close();
        var _ = listener.eventLoop().schedule(() -> {}, 0, TimeUnit.NANOSECONDS).addListener(_ -> unbound.complete(null));
      });
    } catch (RejectedExecutionException _) {
      unbound.complete(null); // The loops have ended, and have closed all their sockets.
    }
    return unbound;
  }
}
