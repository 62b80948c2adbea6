package io.flotilla.s3.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.AsciiString;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses requests with Netty's decoder, but on the connection's thread and only on demand. In Netty's pipeline, the decoder
 * would turn one read of tiny requests or chunks into megabytes of objects.
 */
final class RequestReader implements AutoCloseable {
  private static final int MAX_LINE_BYTES = 16 << 10;
  private static final int MAX_HEADER_BYTES = 32 << 10;
  private static final int MAX_HEADERS = 500;

  private final Inbox inbox;
  private final long silenceNanos;
  private final Decoder decoder = new Decoder();
  private final List<Object> decoded = new ArrayList<>();
  private ByteBuf input = Unpooled.EMPTY_BUFFER;
  private ByteBuf content = Unpooled.EMPTY_BUFFER;
  private boolean isLastContent;

  RequestReader(Inbox inbox, long silenceNanos) {
    this.inbox = inbox;
    this.silenceNanos = silenceNanos;
  }

  /** The whole head must arrive within the timeout. Otherwise a trickle of bytes could keep the connection forever. */
  HttpRequest nextRequest() throws IOException {
    dropContent();
    HttpRequest request = (HttpRequest) next();
    isLastContent = decoded.remove(LastHttpContent.EMPTY_LAST_CONTENT);
    return request;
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
      if (next.decoderResult().isFailure()) {
        throw new IOException("the chunks of Transfer-Encoding are malformed", next.decoderResult().cause());
      }
      isLastContent = next instanceof LastHttpContent;
    }
    return content.isReadable();
  }

  private Object next() throws IOException {
    long deadlineNanos = System.nanoTime() + silenceNanos;
    while (decoded.isEmpty()) {
      if (deadlineNanos - System.nanoTime() < 0) {
        throw new SocketTimeoutException("the client sends too slowly");
      }
      if (!input.isReadable() || !decoder.advance(input, decoded)) {
        receive(deadlineNanos);
      }
    }
    return decoded.removeFirst();
  }

  /** Keeps the beginning of a line, and nothing else, while it waits. */
  private void receive(long deadlineNanos) throws IOException {
    ByteBuf rest = Unpooled.copiedBuffer(input);
    input.release();
    input = Unpooled.EMPTY_BUFFER;
    ByteBuf received = inbox.take(deadlineNanos);
    if (rest.isReadable()) {
      input = rest.writeBytes(received);
      received.release();
    } else {
      input = received;
    }
  }

  private void dropContent() {
    content.release();
    content = Unpooled.EMPTY_BUFFER;
  }

  @Override
  public void close() {
    dropContent();
    input.release();
    decoded.forEach(ReferenceCountUtil::release);
  }

  private static final class Decoder extends HttpRequestDecoder {
    private int headers;

    Decoder() {
      super(new HttpDecoderConfig().setMaxInitialLineLength(MAX_LINE_BYTES).setMaxHeaderSize(MAX_HEADER_BYTES)
          .setMaxChunkSize(Integer.MAX_VALUE));
    }

    /** Returns false if it needs more bytes. */
    boolean advance(ByteBuf input, List<Object> decoded) throws IOException {
      int before = input.readerIndex();
      try {
        decode(null, input, decoded); // The decoder does not use its context.
      } catch (Exception malformed) {
        throw new IOException("the request is malformed", malformed);
      }
      if (decoded.isEmpty()) {
        return input.readerIndex() > before;
      }
      headers = 0;
      return true;
    }

    /** A short header takes thirty times its length in the heap, so their number is limited too. */
    @Override
    protected AsciiString splitHeaderName(byte[] line, int start, int length) {
      if (++headers > MAX_HEADERS) {
        throw new TooLongFrameException("more than " + MAX_HEADERS + " headers");
      }
      return super.splitHeaderName(line, start, length);
    }
  }
}
