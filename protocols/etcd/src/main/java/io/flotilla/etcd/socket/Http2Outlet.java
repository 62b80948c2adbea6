package io.flotilla.etcd.socket;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** One stream of HTTP/2. */
final class Http2Outlet implements Outlet {
  private static final int USUAL_HEADERS = 2;

  private final Http2ConnectionHandler connection;
  private final ChannelHandlerContext context;
  private final Http2Stream stream;
  private final Peer peer;
  private final boolean isHead;
  private Incoming incoming = Incoming.IGNORED;
  private boolean isReading = true;
  /** Received while the stream was not reading. The client's window stays smaller by these. */
  private int withheldBytes;
  private boolean hasWindowGrown;

  Http2Outlet(Http2ConnectionHandler connection, ChannelHandlerContext context, Http2Stream stream, Head head) {
    this.connection = connection;
    this.context = context;
    this.stream = stream;
    peer = head.peer();
    isHead = head.method().equals("HEAD");
  }

  void connect(Incoming request) {
    incoming = request;
  }

  Incoming incoming() {
    return incoming;
  }

  /** Returns how many of the received bytes the client may send again. */
  int consume(int sizeBytes) {
    withheldBytes += isReading ? 0 : sizeBytes;
    return isReading ? sizeBytes : 0;
  }

  void onWindowUpdate() {
    hasWindowGrown = true;
  }

  /** The connection's progress counts for this stream, unless the client has kept the stream's own window shut. */
  void onConnectionSent(long bytes) {
    if (hasWindowGrown || connection.encoder().flowController().windowSize(stream) > 0) {
      incoming.onConnectionSent(bytes);
    }
    hasWindowGrown = false;
  }

  @Override
  public void setReading(boolean reads) {
    isReading = reads;
    if (reads && withheldBytes > 0 && isOpen()) {
      try {
        connection.decoder().flowController().consumeBytes(stream, withheldBytes);
      } catch (Http2Exception broken) {
        connection.onError(context, false, broken);
      }
      withheldBytes = 0;
      peer.flushSoon();
    }
  }

  @Override
  public CompletionStage<Void> respond(int status, Map<String, String> headers, byte[] body) {
    boolean isEmpty = isHead || body.length == 0;
    ChannelFuture written = writeHeaders(headersOf(headers).status(Integer.toString(status)), isEmpty);
    return Outlet.whenDone(isEmpty ? written : writeData(Unpooled.wrappedBuffer(body), true));
  }

  @Override
  public void begin(String contentType) {
    var _ = writeHeaders(newHeaders().status(HttpResponseStatus.OK.codeAsText()).set(HttpHeaderNames.CONTENT_TYPE, contentType), false);
  }

  @Override
  public CompletionStage<Void> write(ByteBuf bytes) {
    return Outlet.whenDone(writeData(bytes, false));
  }

  @Override
  public void end(Map<String, String> trailers) {
    var _ = trailers.isEmpty() ? writeData(Unpooled.EMPTY_BUFFER, true) : writeHeaders(headersOf(trailers), true);
  }

  /** After this code, etcd's clients resume their watchers, and take the outcome of a write as unknown. */
  @Override
  public void abort() {
    reset(Http2Error.INTERNAL_ERROR);
  }

  private static Http2Headers headersOf(Map<String, String> fields) {
    Http2Headers headers = newHeaders();
    fields.forEach(headers::set);
    return headers;
  }

  private static Http2Headers newHeaders() {
    return new DefaultHttp2Headers(false, USUAL_HEADERS);
  }

  private ChannelFuture writeHeaders(Http2Headers headers, boolean isLast) {
    return isOpen() ? sent(connection.encoder()
        .writeHeaders(context, stream.id(), headers, 0, isLast, context.newPromise()), isLast)
        : context.newSucceededFuture();
  }

  private ChannelFuture writeData(ByteBuf bytes, boolean isLast) {
    if (!isOpen()) {
      bytes.release();
      return context.newSucceededFuture();
    }
    return sent(connection.encoder().writeData(context, stream.id(), bytes, 0, isLast, context.newPromise()), isLast);
  }

  /** A client that is still sending after the whole response is told to stop. Otherwise its stream would stay open. */
  private ChannelFuture sent(ChannelFuture write, boolean isLast) {
    peer.flushSoon();
    boolean isEarly = isLast && stream.state().remoteSideOpen();
    return isEarly ? write.addListener(_ -> peer.execute(() -> reset(Http2Error.NO_ERROR))) : write;
  }

  private void reset(Http2Error error) {
    if (stream.state() != Http2Stream.State.CLOSED && !stream.isResetSent()) {
      var _ = connection.resetStream(context, stream.id(), error.code(), context.newPromise());
      peer.flushSoon();
    }
  }

  private boolean isOpen() {
    return stream.state().localSideOpen() && !stream.isResetSent();
  }
}
