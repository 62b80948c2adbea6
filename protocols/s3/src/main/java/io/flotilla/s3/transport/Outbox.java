package io.flotilla.s3.transport;

import io.flotilla.files.stream.DirectOutput;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Sends responses of known lengths. It fills one buffer while Netty sends another. A small response needs one write. */
final class Outbox extends OutputStream implements DirectOutput {
  /** Each buffer costs two switches between threads. So large downloads are much faster with buffers of this many times the size. */
  private static final int WIDE = 6;
  private static final int MAX_WIDE_RESPONSES = 8;
  /** For the whole JVM, as is the limit of direct memory. */
  private static final Semaphore WIDE_RESPONSES = new Semaphore(MAX_WIDE_RESPONSES);

  static final long ALL_WIDE_BYTES = 2L * MAX_WIDE_RESPONSES * WIDE * Buffers.LARGE.writeBytes;

  private final Channel channel;
  private final int bufferBytes;
  private final long silenceNanos;
  private ClientWaits waits = ClientWaits.IGNORED;
  private ChannelFuture lastWrite;
  private int lastWriteBytes;
  /** Null between buffers. */
  private ByteBuf filling;
  private long missingBytes;
  private long sentBytes;
  private int width = 1;
  private int lastWidth = 1;
  private boolean hasSent;
  private boolean isBroken;

  Outbox(Channel channel, int bufferBytes, long silenceNanos) {
    this.channel = channel;
    this.bufferBytes = bufferBytes;
    this.silenceNanos = silenceNanos;
    lastWrite = channel.newSucceededFuture();
  }

  void reportTo(ClientWaits listener) {
    waits = listener;
  }

  /** Begins a response. It replaces an incomplete one of which nothing was sent. */
  void begin(byte[] head, long bodyBytes) throws IOException {
    discardUnsent();
    hasSent = false;
    missingBytes = head.length + bodyBytes;
    width = bodyBytes > 4L * WIDE * bufferBytes && WIDE_RESPONSES.tryAcquire() ? WIDE : 1;
    write(head);
  }

  /** Whether a part of the current response is on its way. */
  boolean hasSent() {
    return hasSent;
  }

  /** Of all responses of the connection. */
  long sentBytes() {
    return sentBytes;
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
      int count = Math.min(length - done, buffer().writableBytes());
      filling.setBytes(filling.writerIndex(), bytes, offset + done, count);
      done += count;
      advance(count);
    }
  }

  @Override
  public ByteBuffer room(int leastBytes) throws IOException {
    if (buffer().writableBytes() < leastBytes) {
      send();
    }
    return buffer().nioBuffer(filling.writerIndex(), filling.writableBytes());
  }

  @Override
  public void advance(int bytes) throws IOException {
    filling.writerIndex(filling.writerIndex() + bytes);
    missingBytes -= bytes;
    if (!filling.isWritable()) {
      send();
    }
  }

  private ByteBuf buffer() {
    if (filling == null) {
      filling = channel.alloc().directBuffer((int) Math.min(missingBytes, (long) width * bufferBytes));
    }
    return filling;
  }

  private void send() throws IOException {
    hasSent = true;
    waits.onWait();
    awaitSent();
    waits.onMoved(lastWriteBytes);
    lastWriteBytes = filling.readableBytes();
    sentBytes += lastWriteBytes;
    lastWrite = channel.writeAndFlush(filling);
    lastWidth = width;
    filling = null;
    if (missingBytes == 0) {
      narrow();
    }
  }

  private void narrow() {
    if (width == WIDE) {
      width = 1;
      var _ = lastWrite.addListener(_ -> WIDE_RESPONSES.release());
    }
  }

  /** Waits until the kernel has taken all full buffers. Throws a {@link SocketTimeoutException} if that takes too long. */
  void awaitSent() throws IOException {
    if (!tryAwaitSent()) {
      throw lastWrite.isDone() ? new IOException("the client reads no more", lastWrite.cause())
          : new SocketTimeoutException("the client reads no more");
    }
  }

  /** A slow client needs the same rate for buffers of either size. */
  private boolean tryAwaitSent() {
    isBroken = isBroken || !lastWrite.awaitUninterruptibly(lastWidth * silenceNanos, TimeUnit.NANOSECONDS) || !lastWrite.isSuccess();
    return !isBroken;
  }

  /** Lets the last response leave before the connection is closed. */
  void finish() {
    discardUnsent();
    var _ = tryAwaitSent();
  }

  private void discardUnsent() {
    narrow();
    if (filling != null) {
      filling.release();
      filling = null;
    }
  }
}
