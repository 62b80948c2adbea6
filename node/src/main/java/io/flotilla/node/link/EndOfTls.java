package io.flotilla.node.link;

import io.flotilla.port.TlsLayer;
import io.flotilla.tls.TlsFiles;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.PendingWriteQueue;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.nio.channels.ClosedChannelException;

/**
 * Takes TLS out of a link that needs {@linkplain TlsFiles#isHandshakeOnly only the handshake}. The server confirms the handshake with
 * one encrypted byte, and the client holds its hello back until then. So no plain byte can reach a handler that still decrypts.
 */
final class EndOfTls extends ChannelDuplexHandler {
  private final boolean isClient;
  private PendingWriteQueue held;

  EndOfTls(boolean isClient) {
    this.isClient = isClient;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    held = new PendingWriteQueue(context);
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    held.add(message, promise);
  }

  /** No event passes, because Netty reports the removal of its handler as a close of TLS. */
  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (!isClient && event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
      endSoon(context);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    boolean isConfirmation = isClient && bytes.readableBytes() == 1 && bytes.readByte() == TlsFiles.END_OF_TLS;
    bytes.release();
    if (!isConfirmation) {
      throw new CorruptedFrameException("the other node must encrypt only the handshake");
    }
    endSoon(context);
  }

  /** Netty's handler must not be removed while it decodes. */
  private void endSoon(ChannelHandlerContext context) {
    context.executor().execute(() -> {
      if (!isClient) {
        var _ = context.writeAndFlush(context.alloc().buffer(1).writeByte(TlsFiles.END_OF_TLS));
      }
      if (context.channel().isActive()) {
        context.pipeline().remove(TlsLayer.class);
        context.pipeline().remove(SslHandler.class);
        var _ = held.removeAndWriteAll();
        context.flush();
        context.pipeline().remove(this);
      }
    });
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    held.removeAndFailAll(new ClosedChannelException());
  }
}
