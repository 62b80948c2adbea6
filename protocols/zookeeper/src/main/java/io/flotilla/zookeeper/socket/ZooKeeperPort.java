package io.flotilla.zookeeper.socket;

import io.flotilla.cluster.node.Service;
import io.flotilla.tls.TlsFiles;
import io.flotilla.zookeeper.gateway.CloseReason;
import io.flotilla.zookeeper.gateway.Gateway;
import io.netty.bootstrap.ServerBootstrap;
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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens for ZooKeeper's clients, on one thread. It is a service only so that it is stopped with the node. Thread-safe. */
public final class ZooKeeperPort implements Service {
  private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperPort.class);
  /** When a node fails, all its clients connect to the others at once. */
  private static final int BACKLOG = 4096;
  private static final int STOP_SECONDS = 5;

  private final PortSettings settings;
  private final Gateway gateway;
  private final FourLetterWords words;
  private final Optional<TlsFiles> tls;
  private final OpenSockets sockets;
  private final EventLoopGroup thread;
  private final Channel listener;

  /** Throws an {@link IllegalArgumentException} if the port or a file of TLS cannot be used. */
  public ZooKeeperPort(PortSettings settings, Gateway gateway, FourLetterWords words) {
    this.settings = settings;
    this.gateway = gateway;
    this.words = words;
    tls = settings.tls().map(TlsFiles::new);
    sockets = new OpenSockets(settings);
    thread = new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("flotilla-zookeeper-port", true), NioIoHandler.newFactory());
    listener = listen();
    var _ = thread.scheduleWithFixedDelay(sockets::closeStalled, 1, 1, TimeUnit.SECONDS);
    LOG.info("Serving ZooKeeper's clients at {}:{}{}", settings.host(), settings.port(), tls.isPresent() ? " with TLS" : "");
  }

  private Channel listen() {
    ChannelFuture bound = new ServerBootstrap().group(thread).channel(NioServerSocketChannel.class)
        .option(ChannelOption.SO_BACKLOG, BACKLOG)
        .option(ChannelOption.SO_REUSEADDR, true)
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childOption(ChannelOption.AUTO_CLOSE, false) // After a failed write, the client's last requests may still be unread.
        .childOption(ChannelOption.ALLOCATOR, sockets.buffers())
        .childOption(ChannelOption.RECVBUF_ALLOCATOR, new ReadSizes(sockets.room()))
        .childHandler(new ChannelInitializer<SocketChannel>() {
          @Override
          protected void initChannel(SocketChannel channel) {
            tls.ifPresent(files -> channel.pipeline().addLast(tlsHandler(files)));
            channel.pipeline().addLast(new NettySocket(channel, settings, sockets, gateway, words));
          }
        })
        .bind(settings.host(), settings.port()).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      var _ = thread.shutdownGracefully(0, STOP_SECONDS, TimeUnit.SECONDS);
      throw new IllegalArgumentException("port %d of %s, for ZooKeeper's clients, cannot be used: %s"
          .formatted(settings.port(), settings.host(), bound.cause().getMessage()), bound.cause());
    }
    return bound.channel();
  }

  /** A client without a certificate may still use SASL. The socket limits the time of both handshakes together. */
  private SslHandler tlsHandler(TlsFiles files) {
    SSLEngine engine = files.context().createSSLEngine();
    engine.setUseClientMode(false);
    engine.setWantClientAuth(settings.acceptsCertificates());
    SslHandler handler = new SslHandler(engine);
    handler.setHandshakeTimeoutMillis(0);
    return handler;
  }

  /** Never completes once the port has stopped. */
  public CompletionStage<PortStatus> status() {
    try {
      return CompletableFuture.supplyAsync(sockets::status, thread);
    } catch (RejectedExecutionException _) {
      return new CompletableFuture<>();
    }
  }

  /** Closes all connections. Their sessions go on at other nodes. */
  @Override
  public CompletionStage<?> stop() {
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    thread.execute(() -> {
      var _ = listener.close();
      sockets.closeAll(CloseReason.NODE_STOPPING);
    });
    var _ = thread.shutdownGracefully(0, STOP_SECONDS, TimeUnit.SECONDS).addListener(_ -> stopped.complete(null));
    return stopped;
  }
}
