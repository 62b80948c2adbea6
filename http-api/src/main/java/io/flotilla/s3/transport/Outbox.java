package io.flotilla.s3.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;

/** Sends responses of known lengths. It fills one buffer while Netty sends another. A small response needs one write. */
final class Outbox extends OutputStream {
  private static final int BUFFER_BYTES = 160 << 10;

  private final Channel channel;
  private final long silenceNanos;
  private ChannelFuture lastWrite;
  /** Null between buffers. */
  private ByteBuf filling;
  private long missingBytes;
  private boolean hasSent;
  private boolean isBroken;

  Outbox(Channel channel, long silenceNanos) {
    this.channel = channel;
    this.silenceNanos = silenceNanos;
    lastWrite = channel.newSucceededFuture();
  }

  /** Begins a response. It replaces an incomplete one of which nothing was sent. */
  void begin(byte[] head, long bodyBytes) throws IOException {
    discardUnsent();
    hasSent = false;
    missingBytes = head.length + bodyBytes;
    write(head);
  }

  /** Whether a part of the current response is on its way. */
  boolean hasSent() {
    return hasSent;
  }

  boolean isComplete() {
    return missingBytes == 0 && !isBroken;
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value});
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    if (length > missingBytes) {
      throw new IllegalStateException("%d bytes are written, but the response lacks only %d".formatted(length, missingBytes));
    }
    for (int done = 0; done < length; ) {
      if (filling == null) {
        filling = channel.alloc().directBuffer((int) Math.min(missingBytes, BUFFER_BYTES));
      }
      int count = Math.min(length - done, filling.writableBytes());
      filling.writeBytes(bytes, offset + done, count);
      done += count;
      missingBytes -= count;
      if (!filling.isWritable()) {
        send();
      }
    }
  }

  private void send() throws IOException {
    hasSent = true;
    awaitSent();
    lastWrite = channel.writeAndFlush(filling);
    filling = null;
  }

  /** Waits until the kernel has taken all full buffers. */
  void awaitSent() throws IOException {
    if (!tryAwaitSent()) {
      throw new IOException("the client reads no more", lastWrite.cause());
    }
  }

  private boolean tryAwaitSent() {
    isBroken = isBroken || !lastWrite.awaitUninterruptibly(silenceNanos, TimeUnit.NANOSECONDS) || !lastWrite.isSuccess();
    return !isBroken;
  }

  /** Lets the last response leave before the connection is closed. */
  void finish() {
    discardUnsent();
    var _ = tryAwaitSent();
  }

  private void discardUnsent() {
    if (filling != null) {
      filling.release();
      filling = null;
    }
  }
}
