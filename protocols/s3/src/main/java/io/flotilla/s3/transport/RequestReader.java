package io.flotilla.s3.transport;

import io.flotilla.port.RequestDecoder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.util.Optional;

/** Reads the requests of one connection from its inbox, and waits for their bytes. */
final class RequestReader implements AutoCloseable {
  private static final int MAX_LINE_BYTES = 16 << 10;
  private static final int MAX_HEADER_BYTES = 32 << 10;
  private static final int MAX_HEADERS = 500;

  private final Inbox inbox;
  private ClientWaits waits = ClientWaits.IGNORED;
  private final long silenceNanos;
  private final RequestDecoder decoder =
      new RequestDecoder(new HttpDecoderConfig().setMaxInitialLineLength(MAX_LINE_BYTES).setMaxHeaderSize(MAX_HEADER_BYTES), MAX_HEADERS);
  private ByteBuf content = Unpooled.EMPTY_BUFFER;
  private boolean isLastContent;
  private long bodyBytes;
  private long receivedBytes;

  RequestReader(Inbox inbox, long silenceNanos) {
    this.inbox = inbox;
    this.silenceNanos = silenceNanos;
  }

  /** The whole head must arrive within the timeout. Otherwise a trickle of bytes could keep the connection forever. */
  HttpRequest nextRequest() throws IOException {
    dropContent();
    HttpRequest request = (HttpRequest) next();
    isLastContent = decoder.pollEmptyBody();
    return request;
  }

  /** Of all requests of the connection. */
  long bodyBytes() {
    return bodyBytes;
  }

  /** Of all requests of the connection, with their heads. */
  long receivedBytes() {
    return receivedBytes;
  }

  boolean isBodyRead() {
    return isLastContent && !content.isReadable();
  }

  /** Like {@link InputStream#read(byte[], int, int)}. */
  int readBody(byte[] bytes, int offset, int length) throws IOException {
    if (!awaitContent()) {
      return -1;
    }
    int count = Math.min(length, content.readableBytes());
    content.readBytes(bytes, offset, count);
    return count;
  }

  int readBody() throws IOException {
    return awaitContent() ? content.readUnsignedByte() : -1;
  }

  private boolean awaitContent() throws IOException {
    while (!content.isReadable() && !isLastContent) {
      dropContent();
      HttpContent next = (HttpContent) next();
      content = next.content();
      bodyBytes += content.readableBytes();
      if (next.decoderResult().isFailure()) {
        throw new IOException("the chunks of Transfer-Encoding are malformed", next.decoderResult().cause());
      }
      isLastContent = next instanceof LastHttpContent;
    }
    return content.isReadable();
  }

  private HttpObject next() throws IOException {
    long deadlineNanos = System.nanoTime() + silenceNanos;
    Optional<HttpObject> next = decoder.poll();
    while (next.isEmpty()) {
      if (deadlineNanos - System.nanoTime() < 0) {
        throw new SocketTimeoutException("the client sends too slowly");
      }
      if (!decoder.advance()) {
        decoder.shrink();
        waits.onWait();
        ByteBuf received = inbox.take(deadlineNanos);
        receivedBytes += received.readableBytes();
        waits.onMoved(received.readableBytes());
        decoder.add(received);
      }
      next = decoder.poll();
    }
    return next.get();
  }

  void reportTo(ClientWaits listener) {
    waits = listener;
  }

  private void dropContent() {
    content.release();
    content = Unpooled.EMPTY_BUFFER;
  }

  @Override
  public void close() {
    dropContent();
    decoder.close();
  }
}
