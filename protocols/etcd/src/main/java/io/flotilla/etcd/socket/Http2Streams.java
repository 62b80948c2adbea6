package io.flotilla.etcd.socket;

import io.flotilla.etcd.wire.EtcdError;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.AbstractHttp2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2LocalFlowController;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2EventAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A connection of HTTP/2. Netty answers the pings, however often they come, and also while a stream's requests must
 * wait.
 */
final class Http2Streams extends Http2ConnectionHandler {
  private static final int MAX_HEADER_BYTES = 16 * 1024;
  /** Only the windows of streams slow a client down. So a stream that waits holds up no other. */
  private static final int CONNECTION_WINDOW_BYTES = 4 << 20;
  /**
   * The Go client resets each stream that it cancels. Netty's default of 200 in 30 s would close the connections of a
   * busy one.
   */
  private static final int MAX_RESETS_PER_SECOND = 20_000;
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
  private static final Set<Http2Error> LIMITS = Set.of(Http2Error.REFUSED_STREAM, Http2Error.ENHANCE_YOUR_CALM);
  /** A client obeys the limit that HTTP/2 has announced. So its further calls wait inside the client, and get no error. */
  private static final EtcdError LAST_STREAM =
      EtcdError.overloaded("the connection has reached its limit of streams, so further calls must wait", "flotilla.etcd.max-calls");

  private final Peer peer;
  private final Requests requests;
  private final Map<Integer, Http2Outlet> streams = new HashMap<>();
  private final ConnectionProgress sent =
      new ConnectionProgress(bytes -> streams.values().forEach(stream -> stream.onConnectionSent(bytes)));
  private final ConnectionProgress received =
      new ConnectionProgress(bytes -> streams.values().forEach(stream -> stream.incoming().onConnectionReceived(bytes)));
  /** All data that the client has ever allowed on this connection. What is no longer in the window has been sent. */
  private long allowedBytes = Http2CodecUtil.DEFAULT_WINDOW_SIZE;
  private long receivedBytes;

  private Http2Streams(Http2ConnectionDecoder decoder, Http2ConnectionEncoder encoder, Http2Settings settings,
      Peer peer, Requests requests) {
    super(decoder, encoder, settings);
    this.peer = peer;
    this.requests = requests;
  }

  static Http2Streams create(Peer peer, Requests requests) {
    return new Builder(peer, requests).create();
  }

  private static final class Builder extends AbstractHttp2ConnectionHandlerBuilder<Http2Streams, Builder> {
    private final Peer peer;
    private final Requests requests;

    Builder(Peer peer, Requests requests) {
      this.peer = peer;
      this.requests = requests;
    }

    Http2Streams create() {
      Http2Connection connection = new DefaultHttp2Connection(true);
      connection.local().flowController(
          new DefaultHttp2LocalFlowController(connection,
              DefaultHttp2LocalFlowController.DEFAULT_WINDOW_UPDATE_RATIO, true));
      connection(connection);
      initialSettings(new Http2Settings().maxConcurrentStreams(requests.settings().maxCalls())
          .maxHeaderListSize(MAX_HEADER_BYTES));
      decoderEnforceMaxRstFramesPerWindow(MAX_RESETS_PER_SECOND, 1);
      encoderEnforceMaxRstFramesPerWindow(MAX_RESETS_PER_SECOND, 1);
      return build();
    }

    @Override
    protected Http2Streams build(Http2ConnectionDecoder decoder, Http2ConnectionEncoder encoder, Http2Settings settings) {
      Http2Streams handler = new Http2Streams(decoder, encoder, settings, peer, requests);
      Frames frames = handler.new Frames();
      frameListener(frames);
      decoder.connection().addListener(frames);
      return handler;
    }
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) throws Exception {
    super.handlerAdded(context);
    decoder().flowController().incrementWindowSize(connection().connectionStream(), CONNECTION_WINDOW_BYTES);
    checkLater();
  }

  private void checkLater() {
    peer.link.setDeadline(CHECK_INTERVAL, () -> {
      List.copyOf(streams.values()).forEach(stream -> stream.incoming().checkArrival());
      checkLater();
    });
  }

  /** Netty sends the streams' data here, as far as the windows and the socket take it. */
  @Override
  public void flush(ChannelHandlerContext context) {
    super.flush(context);
    sent.advanceTo(allowedBytes - encoder().flowController().windowSize(connection().connectionStream()));
  }

  /** Netty enforces these limits before a call begins. */
  @Override
  public void onError(ChannelHandlerContext context, boolean isOutbound, Throwable failure) {
    Http2Exception refused = Http2CodecUtil.getEmbeddedHttp2Exception(failure);
    if (refused instanceof Http2Exception.HeaderListSizeException || (refused != null && LIMITS.contains(refused.error()))) {
      requests.newReport(peer).maybeReportRefusal(EtcdError.overloaded("HTTP/2: " + refused.getMessage(), ""));
    }
    super.onError(context, isOutbound, failure);
  }

  /** Netty's close tells the client to open no more streams, and waits for those that are open. */
  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
    if (event == EtcdPort.Stopping.INSTANCE) {
      close(context, context.newPromise());
    } else {
      super.userEventTriggered(context, event);
    }
  }

  private final class Frames extends Http2EventAdapter {
    @Override
    public void onHeadersRead(ChannelHandlerContext context, int id, Http2Headers headers, int padding,
        boolean endsStream) {
      if (!streams.containsKey(id)) {
        Head head = new Head(Objects.toString(headers.method(), ""), Objects.toString(headers.path(), ""), headers::get, peer,
            requests.newReport(peer));
        Http2Outlet outlet = new Http2Outlet(Http2Streams.this, context, connection().stream(id), head);
        streams.put(id, outlet);
        outlet.connect(requests.open(head, outlet, true));
        if (streams.size() >= requests.settings().maxCalls()) {
          head.report().maybeReportRefusal(LAST_STREAM);
        }
      }
      if (peer.isTurnedAway && !connection().goAwaySent()) { // The client may repeat the later streams at another node (RFC 9113 §8.7).
        var _ = goAway(context, Math.max(0, id - 2), Http2Error.NO_ERROR.code(), Unpooled.EMPTY_BUFFER, context.newPromise());
      }
      if (endsStream && streams.containsKey(id)) {
        streams.get(id).incoming().onEnd();
      }
    }

    @Override
    public void onHeadersRead(ChannelHandlerContext context, int id, Http2Headers headers, int dependency, short weight,
        boolean isExclusive, int padding, boolean endsStream) {
      onHeadersRead(context, id, headers, padding, endsStream);
    }

    /** Returns the bytes that the client may send again. */
    @Override
    public int onDataRead(ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean endsStream) {
      int sizeBytes = data.readableBytes() + padding;
      Http2Outlet outlet = streams.get(id);
      if (outlet == null) {
        return sizeBytes;
      }
      receivedBytes += data.readableBytes();
      received.advanceTo(receivedBytes);
      outlet.incoming().onBytes(data);
      if (endsStream) {
        outlet.incoming().onEnd();
      }
      return outlet.consume(sizeBytes);
    }

    @Override
    public void onWindowUpdateRead(ChannelHandlerContext context, int id, int moreBytes) {
      if (id == Http2CodecUtil.CONNECTION_STREAM_ID) {
        allowedBytes += moreBytes;
      } else if (streams.containsKey(id)) {
        streams.get(id).onWindowUpdate();
      }
    }

    @Override
    public void onStreamClosed(Http2Stream stream) {
      Optional.ofNullable(streams.remove(stream.id())).ifPresent(outlet -> outlet.incoming().onClosed());
    }
  }
}
