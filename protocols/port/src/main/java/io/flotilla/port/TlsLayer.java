package io.flotilla.port;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import javax.net.ssl.SSLEngine;

/**
 * The TLS of one connection. The handshake computes on other threads. Otherwise a flood of handshakes would hold the
 * event loop. This handler is in front of Netty's, and keeps bytes from piling up while the engine does not take them.
 */
public final class TlsLayer extends ChannelDuplexHandler {
  /** Twice the longest handshake message that the JDK accepts. */
  private static final int MAX_HANDSHAKE_BYTES = 64 << 10;

  private final Channel channel;
  private final ExecutorService handshakes;
  private final SslHandler tls;
  private long handshakeBytes;
  private boolean isPaused;
  private Future<?> computation = CompletableFuture.completedFuture(null);

  private TlsLayer(Channel channel, SSLEngine engine, ExecutorService handshakes) {
    this.channel = channel;
    this.handshakes = handshakes;
    tls = new SslHandler(engine, this::compute);
  }

  /** Adds TLS to an empty pipeline. The handshake has no time limit, so the caller must limit the wait for its first message. */
  public static SslHandler addTo(Channel channel, SSLEngine engine, ExecutorService handshakes) {
    TlsLayer layer = new TlsLayer(channel, engine, handshakes);
    layer.tls.setHandshakeTimeoutMillis(0);
    var _ = layer.tls.handshakeFuture().addListener(_ -> layer.resume());
    var _ = channel.closeFuture().addListener(_ -> layer.computation.cancel(false));
    channel.pipeline().addLast(layer, layer.tls);
    return layer.tls;
  }

  /** After the handshake, the protocol decides when to read. So a later task runs at once, and nothing piles up. */
  private void compute(Runnable task) {
    if (tls.handshakeFuture().isDone()) {
      task.run();
    } else {
      computation = handshakes.submit(task);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    if (!tls.handshakeFuture().isDone()) {
      countHandshake(((ByteBuf) bytes).readableBytes());
    } else if (tls.engine().isInboundDone()) { // These bytes follow the other side's last message.
      ReferenceCountUtil.release(bytes);
      return;
    }
    context.fireChannelRead(bytes);
  }

  /** With TLS 1.3, a client sends its data while the server still checks the end of the handshake. */
  private void countHandshake(int bytes) {
    handshakeBytes += bytes;
    if (handshakeBytes > MAX_HANDSHAKE_BYTES) {
      isPaused = true;
      channel.config().setAutoRead(false);
    }
  }

  /** During a handshake, Netty's handler asks for more bytes even if reading is off. */
  @Override
  public void read(ChannelHandlerContext context) {
    if (!isPaused) {
      context.read();
    }
  }

  private void resume() {
    if (isPaused) {
      isPaused = false;
      channel.config().setAutoRead(true);
    }
  }
}
