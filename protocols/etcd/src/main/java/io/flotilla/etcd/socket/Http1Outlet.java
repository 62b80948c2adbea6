package io.flotilla.etcd.socket;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.flotilla.etcd.wire.Code;
import io.flotilla.port.ResponseHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One request of HTTP/1.1, with its response. A client of HTTP/1.0 knows no chunks, so the end of its connection ends a
 * long response.
 */
final class Http1Outlet implements Outlet {
  private static final byte[] NOTHING = {};
  private static final byte[] LINE_END = "\r\n".getBytes(ISO_8859_1);
  private static final byte[] LAST_CHUNK = "0\r\n\r\n".getBytes(ISO_8859_1);

  private final Peer peer;
  private final boolean isHttp11;
  private final boolean isHead;
  private final Runnable onResumed;
  private final Consumer<Boolean> onAnswered;
  private Incoming incoming = Incoming.IGNORED;
  private boolean keepsAlive;
  private boolean isReading = true;
  private boolean hasBodyEnded;
  private boolean hasResponded;
  private long chunkBytes;
  private long unwrittenChunkBytes;

  /** {@code onAnswered} learns whether the connection can serve another request. */
  Http1Outlet(Peer peer, HttpRequest request, Runnable onResumed, Consumer<Boolean> onAnswered) {
    this.peer = peer;
    this.onResumed = onResumed;
    this.onAnswered = onAnswered;
    isHttp11 = request.protocolVersion().equals(HttpVersion.HTTP_1_1);
    isHead = request.method().name().equals("HEAD");
    keepsAlive = isHttp11 && HttpUtil.isKeepAlive(request);
  }

  /** The request may be answered while {@code open} runs. */
  void connect(Supplier<Incoming> open, boolean hasNoBody) {
    hasBodyEnded = hasNoBody;
    incoming = open.get();
    if (hasNoBody) {
      incoming.onEnd();
    }
  }

  Incoming incoming() {
    return incoming;
  }

  boolean takesBody() {
    return isReading && !hasBodyEnded && !hasResponded;
  }

  void onContent(HttpContent content) {
    hasBodyEnded = content instanceof LastHttpContent;
    incoming.onBytes(content.content());
    if (hasBodyEnded) {
      incoming.onEnd();
    }
  }

  @Override
  public void setReading(boolean reads) {
    if (reads && !isReading) {
      onResumed.run();
    }
    isReading = reads;
  }

  @Override
  public CompletionStage<Void> respond(int status, Map<String, String> headers, byte[] body) {
    ResponseHead head = new ResponseHead(status).withLength(body.length);
    headers.forEach(head::with);
    return finish(Unpooled.wrappedBuffer(encode(head), isHead ? NOTHING : body));
  }

  @Override
  public void begin(String contentType) {
    ResponseHead head = new ResponseHead(Code.OK.httpStatus()).with("content-type", contentType);
    var _ = send(Unpooled.wrappedBuffer(encode(isHttp11 ? head.with("Transfer-Encoding", "chunked") : head)));
  }

  private byte[] encode(ResponseHead head) {
    hasResponded = true;
    keepsAlive &= hasBodyEnded;
    return head.encode(keepsAlive);
  }

  @Override
  public void beginChunk(long sizeBytes) {
    chunkBytes = sizeBytes;
    unwrittenChunkBytes = sizeBytes;
  }

  /** An empty chunk would end the response. */
  @Override
  public CompletionStage<Void> write(ByteBuf bytes) {
    if (!isHttp11 || !bytes.isReadable()) {
      return send(bytes);
    }
    if (unwrittenChunkBytes == 0) {
      beginChunk(bytes.readableBytes());
    }
    byte[] start = unwrittenChunkBytes == chunkBytes ? (Long.toHexString(chunkBytes) + "\r\n").getBytes(ISO_8859_1) : NOTHING;
    unwrittenChunkBytes -= bytes.readableBytes();
    byte[] end = unwrittenChunkBytes == 0 ? LINE_END : NOTHING;
    return send(Unpooled.wrappedBuffer(Unpooled.wrappedBuffer(start), bytes, Unpooled.wrappedBuffer(end)));
  }

  @Override
  public void end(Map<String, String> trailers) {
    var _ = finish(isHttp11 ? Unpooled.wrappedBuffer(LAST_CHUNK) : Unpooled.EMPTY_BUFFER);
  }

  @Override
  public void abort() {
    peer.link.closeNow();
  }

  private CompletionStage<Void> finish(ByteBuf last) {
    return send(last).thenRun(() -> peer.execute(() -> onAnswered.accept(keepsAlive)));
  }

  private CompletionStage<Void> send(ByteBuf bytes) {
    peer.flushSoon();
    return Outlet.whenDone(peer.link.channel().write(bytes));
  }
}
