package io.flotilla.http.server;

import io.flotilla.http.ProtocolSettings;
import io.flotilla.http.RequestBody;
import io.flotilla.port.RequestDecoder;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the bytes of one connection into heads and bodies, however they are split. It is useless after a failure. Not thread-safe. */
final class RequestParser implements AutoCloseable {
  /** A valid head, and its host in lower case. */
  record Head(HttpRequest message, String host) {}

  /** What the next bytes belong to. */
  private enum Part { REQUEST_LINE, HEADERS, BODY, CHUNKS, TRAILERS }

  /** What the line of a header has beside its name and its value. */
  private static final int AROUND_HEADER_BYTES = 8;
  private static final int MAX_CHUNK_LINE_BYTES = 272;
  private static final Pattern CHUNK_LINE = Pattern.compile("0*(\\p{XDigit}{1,8})[ \\t]*(;.*)?", Pattern.DOTALL);

  private final ProtocolSettings limits;
  private final long maxChunkBytes;
  private final ParseErrors errors;
  private final HeadRules rules;
  private final RequestDecoder decoder;
  private Part part = Part.REQUEST_LINE;
  /** Of the current chunk. */
  private long missingBytes;

  RequestParser(ProtocolSettings limits, long maxChunkBytes) {
    this.limits = limits;
    this.maxChunkBytes = maxChunkBytes;
    this.errors = new ParseErrors(limits);
    this.rules = new HeadRules(limits, errors);
    long headerBytes = (long) limits.maxHeaders() * maxHeaderLineBytes();
    // People who type a request end its lines without a carriage return.
    this.decoder = new RequestDecoder(new HttpDecoderConfig().setStrictLineParsing(false)
        .setAllowDuplicateContentLengths(true).setHeadersFactory(HeadRules.HEADERS)
        .setMaxInitialLineLength(maxLineBytes()).setMaxHeaderSize((int) Math.min(headerBytes, Integer.MAX_VALUE)), limits.maxHeaders());
  }

  private int maxLineBytes() {
    return Math.max(limits.maxTargetBytes() + HeadRules.AROUND_TARGET_BYTES, MAX_CHUNK_LINE_BYTES);
  }

  private int maxHeaderLineBytes() {
    return limits.maxHeaderNameBytes() + limits.maxHeaderValueBytes() + AROUND_HEADER_BYTES;
  }

  /** Appends received bytes, and releases them later. Call {@link #shrink} before the connection waits again. */
  void add(ByteBuf received) {
    decoder.add(received);
  }

  void shrink() {
    decoder.shrink();
  }

  boolean hasPendingBytes() {
    return decoder.pendingBytes() > 0;
  }

  /** Whether a part of the next head has arrived. */
  boolean isInsideHead() {
    return part == Part.HEADERS || (part == Part.REQUEST_LINE && hasPendingBytes());
  }

  /** Whether the latest request has a body whose end is not parsed yet. */
  boolean isInsideBody() {
    return part != Part.REQUEST_LINE && part != Part.HEADERS;
  }

  /** Empty if more bytes are needed. Throws a {@link RefusedException} if they are not valid HTTP. The previous body must have ended. */
  Optional<Head> nextHead() {
    while (part == Part.REQUEST_LINE ? hasValidRequestLine() : hasHeaderLine()) {
      part = Part.HEADERS;
      boolean _ = decoder.advanceLine();
      Optional<HttpObject> message = decoder.poll();
      if (message.isPresent()) {
        return Optional.of(onHead((HttpRequest) message.get()));
      }
    }
    return Optional.empty();
  }

  /** The decoder limits only all headers together, so it would collect half a megabyte for one of them. */
  private boolean hasHeaderLine() {
    if (isLineLongerThan(maxHeaderLineBytes())) {
      throw errors.headerTooLarge();
    }
    return decoder.lineLength() >= 0;
  }

  /** A line that is too long is refused before its end has arrived. */
  private boolean isLineLongerThan(int maxBytes) {
    return decoder.pendingBytes() > maxBytes && (decoder.lineLength() < 0 || decoder.lineLength() > maxBytes);
  }

  /** The decoder gets only a line that is complete and valid, because it would accept any white space and any method. */
  private boolean hasValidRequestLine() {
    Optional<String> line = decoder.peekLine();
    while (line.isPresent() && line.get().isEmpty()) { // RFC 9112 §2.2
      decoder.skipLine();
      line = decoder.peekLine();
    }
    if (hasPendingBytes()) {
      HeadRules.checkBeginning(line.orElseGet(() -> decoder.peek(HeadRules.AROUND_TARGET_BYTES)));
    }
    if (isLineLongerThan(maxLineBytes())) {
      throw errors.targetTooLong();
    }
    line.ifPresent(rules::checkRequestLine);
    return line.isPresent();
  }

  private Head onHead(HttpRequest message) {
    Head head = new Head(message, rules.checkHead(message));
    if (decoder.pollEmptyBody()) {
      part = Part.REQUEST_LINE;
    } else {
      part = HttpUtil.isTransferEncodingChunked(message) ? Part.CHUNKS : Part.BODY;
    }
    return head;
  }

  /** Passes on the bytes of the body that have arrived. Throws an {@link IOException} if the chunks are malformed. */
  void readBody(Consumer<ByteBuffer> consumer) throws IOException {
    while (isInsideBody() && advanceInBody()) {
      for (Optional<HttpObject> next = decoder.poll(); next.isPresent(); next = decoder.poll()) {
        onContent((HttpContent) next.get(), consumer);
      }
    }
  }

  /** Looks at the size of each chunk before the decoder does, which would not report it. Returns false if more bytes are needed. */
  private boolean advanceInBody() throws IOException {
    if (part == Part.BODY || missingBytes > 0) {
      return decoder.advance();
    }
    int maxBytes = part == Part.CHUNKS ? MAX_CHUNK_LINE_BYTES : maxHeaderLineBytes();
    if (isLineLongerThan(maxBytes)) {
      throw new IOException("a line around the chunks must be at most %d bytes".formatted(maxBytes));
    }
    Optional<String> line = decoder.peekLine();
    if (line.isEmpty()) {
      return false;
    }
    if (part == Part.CHUNKS && !line.get().isEmpty()) { // An empty line ends the previous chunk.
      onChunkLine(line.get());
    }
    if (!decoder.advanceLine()) {
      throw new IOException("a chunk must end with a carriage return and a line feed");
    }
    return true;
  }

  private void onChunkLine(String line) throws IOException {
    Matcher size = CHUNK_LINE.matcher(line);
    if (!size.matches()) {
      throw new IOException("a chunk must begin with its length as a hexadecimal number, and end after so many bytes");
    }
    missingBytes = Long.parseLong(size.group(1), 16);
    if (missingBytes > maxChunkBytes) {
      throw new RequestBody.ChunkTooLargeException();
    }
    part = missingBytes == 0 ? Part.TRAILERS : Part.CHUNKS;
  }

  private void onContent(HttpContent content, Consumer<ByteBuffer> consumer) throws IOException {
    try {
      if (content.decoderResult().isFailure()) {
        throw new IOException(ParseErrors.reasonOf(content.decoderResult().cause()));
      }
      missingBytes = Math.max(0, missingBytes - content.content().readableBytes());
      if (content instanceof LastHttpContent) {
        part = Part.REQUEST_LINE;
      }
      consumer.accept(content.content().nioBuffer());
    } finally {
      content.release();
    }
  }

  @Override
  public void close() {
    decoder.close();
  }
}
