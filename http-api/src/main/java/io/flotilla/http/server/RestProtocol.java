package io.flotilla.http.server;

import io.flotilla.http.ProtocolSettings;
import io.flotilla.port.Link;
import io.flotilla.port.RefusedConnections;
import io.flotilla.port.TcpServer;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.ChannelOption;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.handler.timeout.IdleStateHandler;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Sets up each connection of the REST API. */
record RestProtocol(RestConnection.Shared shared, int threads) implements TcpServer.Protocol {
  /** A connection that pauses keeps the rest of its last read. */
  private static final int READ_BYTES = 16 << 10;
  /** The pool takes direct memory in chunks of 2 to the power of this many pages, which is 256 KiB. */
  private static final int CHUNK_ORDER = 5;

  @Override
  @SuppressWarnings("deprecation") // An application that embeds a node may have Netty 4.1, which lacks the newer name.
  public void configure(ServerBootstrap bootstrap) {
    ProtocolSettings settings = shared.settings().protocol();
    bootstrap.childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
        .childOption(ChannelOption.RCVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(READ_BYTES))
        .childOption(ChannelOption.ALLOCATOR, new PooledByteBufAllocator(true, threads, threads, PooledByteBufAllocator.defaultPageSize(),
            CHUNK_ORDER, PooledByteBufAllocator.defaultSmallCacheSize(), PooledByteBufAllocator.defaultNormalCacheSize(), false));
    if (settings.sendBufferBytes() > 0) {
      bootstrap.childOption(ChannelOption.SO_SNDBUF, settings.sendBufferBytes());
    }
    if (settings.receiveBufferBytes() > 0) {
      // Connections inherit it from the listener. Later would be too late for the scale of TCP's window.
      bootstrap.option(ChannelOption.SO_RCVBUF, settings.receiveBufferBytes());
    }
  }

  @Override
  public RefusedConnections refusedConnections() {
    return shared.api().refusedConnections();
  }

  @Override
  public CompletionStage<?> serve(Link link) {
    long idleNanos = shared.settings().protocol().idleTimeout().toNanos();
    link.channel().pipeline().addLast(new IdleStateHandler(0, 0, idleNanos, TimeUnit.NANOSECONDS), new RestConnection(link, shared));
    return link.closed();
  }
}
