package io.flotilla.s3.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Hands received bytes from Netty's thread to the connection's. While it is full, the socket is not read. */
final class Inbox extends ChannelInboundHandlerAdapter {
  /** Otherwise many tiny records of TLS could fill the heap. */
  private static final int OVERHEAD_BYTES = 256;

  private final Channel channel;
  private final int fullBytes;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final ArrayDeque<ByteBuf> buffers = new ArrayDeque<>();
  private int heldBytes;
  private boolean isPaused;
  private boolean hasEnded;

  Inbox(Channel channel, int fullBytes) {
    this.channel = channel;
    this.fullBytes = fullBytes;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf buffer = (ByteBuf) message;
    lock.lock();
    try {
      if (hasEnded) {
        buffer.release();
        return;
      }
      buffers.add(buffer);
      heldBytes += buffer.capacity() + OVERHEAD_BYTES;
      if (heldBytes >= fullBytes) {
        isPaused = true;
        channel.config().setAutoRead(false);
      }
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent || event instanceof SslCloseCompletionEvent) {
      end();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    end();
  }

  /** A reset, or a failed handshake. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    var _ = context.close();
  }

  /**
   * Waits for the next bytes. The caller must release them.
   *
   * @throws SocketTimeoutException at the deadline
   * @throws EOFException if no more bytes will come
   */
  ByteBuf take(long deadlineNanos) throws IOException {
    lock.lock();
    try {
      awaitBytes(deadlineNanos);
      ByteBuf buffer = buffers.remove();
      heldBytes -= buffer.capacity() + OVERHEAD_BYTES;
      if (isPaused && buffers.isEmpty() && !hasEnded) {
        isPaused = false;
        channel.config().setAutoRead(true);
      }
      return buffer;
    } finally {
      lock.unlock();
    }
  }

  private void awaitBytes(long deadlineNanos) throws IOException {
    try {
      while (buffers.isEmpty()) {
        if (hasEnded) {
          throw new EOFException("the connection is closed");
        }
        if (changed.awaitNanos(deadlineNanos - System.nanoTime()) <= 0 && buffers.isEmpty()) {
          throw new SocketTimeoutException("the client sends nothing");
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  /** Accepts no more bytes. Those that have arrived can still be taken. */
  void end() {
    lock.lock();
    try {
      hasEnded = true;
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Only for the connection's thread, after {@link #end}. */
  void release() {
    buffers.forEach(ByteBuf::release);
    buffers.clear();
  }
}
