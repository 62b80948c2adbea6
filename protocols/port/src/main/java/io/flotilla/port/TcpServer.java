package io.flotilla.port;

import io.flotilla.net.ConnectionLimit;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import jdk.net.ExtendedSocketOptions;

/** Listens on a port, and passes each connection to a protocol. Thread-safe. */
public final class TcpServer {
  private static final int CLOSE_SECONDS = 5;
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
   * @param name of the port's threads
   * @param backlog connections that the kernel queues until they are accepted
   * @param limit empty if the protocol counts the connections itself
   */
  public record Setup(String name, int threads, InetSocketAddress address, int backlog, Optional<ServerTls> tls,
      Optional<ConnectionLimit> limit) {}

  /** What a port does with its connections. */
  public interface Protocol {
    /** Sets further options of the connections, such as their buffers. */
    default void configure(ServerBootstrap bootstrap) {}

    /** If not, a new connection is closed before any of its bytes are read. So its client tries again. */
    default boolean isOpen() {
      return true;
    }

    /**
     * Adds the protocol's handlers to a new connection, on its thread.
     *
     * @return completes when the connection is closed and holds no more memory. Until then it counts towards the limit
     */
    CompletionStage<?> serve(Link link);
  }

  private final EventLoopGroup threads;
  private final Channel listener;

  /** Throws an {@link IOException} if the port cannot be used. */
  @SuppressWarnings("deprecation") // An application that embeds a node may have Netty 4.1, which lacks the newer names.
  public TcpServer(Setup setup, Protocol protocol) throws IOException {
    threads = new NioEventLoopGroup(setup.threads(), new DefaultThreadFactory(setup.name(), true));
    ServerBootstrap bootstrap = new ServerBootstrap().group(threads).channel(NioServerSocketChannel.class)
        .option(ChannelOption.SO_BACKLOG, setup.backlog())
        .option(ChannelOption.SO_REUSEADDR, true)
        .option(ChannelOption.RCVBUF_ALLOCATOR, new ServerChannelRecvByteBufAllocator().maxMessagesPerRead(ACCEPTS_IN_A_ROW))
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childOption(ChannelOption.SO_KEEPALIVE, true)
        .childHandler(new ChannelInitializer<SocketChannel>() {
          @Override
          protected void initChannel(SocketChannel channel) {
            if (!protocol.isOpen()) {
              var _ = channel.close();
              return;
            }
            Link link = new Link(channel, setup.tls(), setup.limit());
            var _ = protocol.serve(link).thenRun(link::releasePlace);
          }
        });
    KEEP_ALIVE.forEach((option, value) -> bootstrap.childOption(NioChannelOption.of(option), value));
    protocol.configure(bootstrap);
    ChannelFuture bound = bootstrap.bind(setup.address()).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      var _ = close();
      throw new IOException(setup.address().isUnresolved() ? "the host is unknown" : bound.cause().getMessage(), bound.cause());
    }
    listener = bound.channel();
  }

  /** With the real port, also if the setup has 0. */
  public InetSocketAddress address() {
    return (InetSocketAddress) listener.localAddress();
  }

  /** Runs tasks on the threads of the connections. It rejects them once the server is closed. */
  public ScheduledExecutorService threads() {
    return threads;
  }

  /** Accepts no more connections, lets the protocol finish its work for a limited time, and then closes all that are left. */
  public CompletionStage<Void> stop(Supplier<CompletionStage<?>> finish, Duration limit) {
    if (listener.isOpen()) {
      var _ = listener.close();
    }
    return finish.get().toCompletableFuture().copy().completeOnTimeout(null, limit.toNanos(), TimeUnit.NANOSECONDS).thenCompose(_ -> close());
  }

  /** Closes the port and all connections at once. The result completes when the threads have ended. */
  public CompletionStage<Void> close() {
    CompletableFuture<Void> closed = new CompletableFuture<>();
    var _ = threads.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS).addListener(_ -> closed.complete(null));
    return closed;
  }
}
