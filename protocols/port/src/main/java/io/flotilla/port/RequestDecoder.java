package io.flotilla.port;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.AsciiString;
import io.netty.util.ReferenceCountUtil;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Parses the requests of one connection with Netty's decoder, but only on demand. In Netty's pipeline, the decoder would turn one read of
 * tiny requests or chunks into megabytes of objects. Not thread-safe.
 */
public final class RequestDecoder implements AutoCloseable {
  /** The cause in the result of a request with too many headers. */
  public static final class TooManyHeadersException extends TooLongFrameException {
    private static final long serialVersionUID = 1L;

    TooManyHeadersException(int maxHeaders) {
      super("more than " + maxHeaders + " headers");
    }
  }

  private final Decoder decoder;
  private final List<Object> decoded = new ArrayList<>(2);
  private ByteBuf input = Unpooled.EMPTY_BUFFER;
  /** Whether the input is a buffer of this class, to which it may append. */
  private boolean isCopy;

  /** A short header takes thirty times its length in the heap, so their number is limited too. */
  public RequestDecoder(HttpDecoderConfig config, int maxHeaders) {
    decoder = new Decoder(config.setMaxChunkSize(Integer.MAX_VALUE), maxHeaders);
  }

  /** Appends received bytes, and releases them later. */
  public void add(ByteBuf received) {
    if (input.isReadable()) {
      shrink();
      input.writeBytes(received);
      received.release();
    } else {
      replaceInput(received);
      isCopy = false;
    }
  }

  /** Copies the bytes that are not decoded yet. Otherwise a few of them would keep a whole buffer of the socket while the connection waits. */
  public void shrink() {
    if (!isCopy || input.readerIndex() > 0) {
      replaceInput(Unpooled.copiedBuffer(input));
      isCopy = true;
    }
  }

  private void replaceInput(ByteBuf next) {
    input.release();
    input = next;
  }

  /** The number of bytes that are not decoded yet. */
  public int pendingBytes() {
    return input.readableBytes();
  }

  /** Up to this many of the next bytes, without decoding them. Each character stands for one byte. */
  public String peek(int maxBytes) {
    return input.toString(input.readerIndex(), Math.min(maxBytes, input.readableBytes()), StandardCharsets.ISO_8859_1);
  }

  /** The number of bytes before the next line feed, or -1 if it has not arrived. */
  public int lineLength() {
    return input.bytesBefore((byte) '\n');
  }

  /** The next line without its end, and without decoding it. Empty if it is incomplete. */
  public Optional<String> peekLine() {
    int length = lineLength();
    if (length < 0) {
      return Optional.empty();
    }
    boolean hasReturn = length > 0 && input.getByte(input.readerIndex() + length - 1) == '\r';
    return Optional.of(peek(hasReturn ? length - 1 : length));
  }

  /** Drops the next line, which must be complete. */
  public void skipLine() {
    input.skipBytes(lineLength() + 1);
  }

  /** Decodes up to the next head, piece of a body, or end of a chunk. Returns false if it needs more bytes. */
  public boolean advance() {
    int before = input.readerIndex();
    if (input.isReadable()) {
      decoder.decodeInto(decoded, input);
    }
    return !decoded.isEmpty() || input.readerIndex() > before;
  }

  /** Decodes only the next line, which must be complete. Returns false if the decoder has not taken it, because it expects other bytes. */
  public boolean advanceLine() {
    ByteBuf line = input.readSlice(lineLength() + 1);
    decoder.decodeInto(decoded, line);
    return !line.isReadable();
  }

  /** The next decoded object, which the caller must release. Malformed input gives an object whose result is a failure. */
  public Optional<HttpObject> poll() {
    return decoded.isEmpty() ? Optional.empty() : Optional.of((HttpObject) decoded.removeFirst());
  }

  /** Call this after a head. Returns whether the request has no body, and has therefore ended. */
  public boolean pollEmptyBody() {
    return !decoded.isEmpty() && decoded.remove(LastHttpContent.EMPTY_LAST_CONTENT);
  }

  @Override
  public void close() {
    replaceInput(Unpooled.EMPTY_BUFFER);
    decoded.forEach(ReferenceCountUtil::release);
    decoded.clear();
  }

  private static final class Decoder extends HttpRequestDecoder {
    private final int maxHeaders;
    private int headers;

    Decoder(HttpDecoderConfig config, int maxHeaders) {
      super(config);
      this.maxHeaders = maxHeaders;
    }

    void decodeInto(List<Object> decoded, ByteBuf input) {
      try {
        decode(null, input, decoded); // The decoder does not use its context.
      } catch (Exception bug) {
        throw new IllegalStateException("Netty's decoder reports malformed input in its results", bug);
      }
      if (!decoded.isEmpty()) {
        headers = 0;
      }
    }

    @Override
    protected AsciiString splitHeaderName(byte[] line, int start, int length) {
      if (++headers > maxHeaders) {
        throw new TooManyHeadersException(maxHeaders);
      }
      return super.splitHeaderName(line, start, length);
    }
  }
}
