package io.flotilla.etcd.socket;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.port.Link;
import io.flotilla.port.RequestDecoder;
import io.flotilla.traffic.Refusal;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.util.ReferenceCountUtil;
import java.time.Duration;
import java.util.Optional;

/** A connection of HTTP/1.1. It serves one request at a time. */
final class Http1Requests extends ChannelInboundHandlerAdapter {
  private static final int MAX_HEADERS = 64;
  /** While a request is answered, the connection reads on up to this size, so that it notices when the client leaves. */
  private static final int MAX_UNREAD_BYTES = 32 * 1024;
  private static final Duration IDLE_LIMIT = Duration.ofMinutes(2);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
  private static final byte[] CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n".getBytes(ISO_8859_1);
  private static final EtcdError BAD_HEAD =
      EtcdError.refusal(Code.INVALID_ARGUMENT, Refusal.Kind.UNSUPPORTED, "the request is not valid HTTP, or its head is too large");

  private final Peer peer;
  private final Link link;
  private final Requests requests;
  private final RequestDecoder decoder = new RequestDecoder(new HttpDecoderConfig(), MAX_HEADERS);
  private Optional<Http1Outlet> current = Optional.empty();
  private boolean isStopping;
  /** No further request is served. */
  private boolean isEnding;

  Http1Requests(Peer peer, Requests requests) {
    this.peer = peer;
    this.link = peer.link;
    this.requests = requests;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    if (isEnding) {
      ReferenceCountUtil.release(bytes);
    } else {
      decoder.add((ByteBuf) bytes);
      decode();
    }
  }

  private void decode() {
    while (!isEnding && current.map(Http1Outlet::takesBody).orElse(true)) {
      Optional<HttpObject> next = decoder.poll();
      if (next.isPresent()) {
        take(next.get());
        ReferenceCountUtil.release(next.get());
      } else if (!decoder.advance()) {
        break;
      }
    }
    decoder.shrink();
    link.channel().config().setAutoRead(isEnding || decoder.pendingBytes() < MAX_UNREAD_BYTES);
  }

  private void take(HttpObject part) {
    if (part.decoderResult().isFailure() && current.isPresent()) {
      isEnding = true;
      link.closeNow();
    } else if (part instanceof HttpRequest request) {
      begin(request);
    } else {
      current.orElseThrow().onContent((HttpContent) part);
    }
  }

  private void begin(HttpRequest request) {
    boolean isValid = request.decoderResult().isSuccess();
    Http1Outlet outlet = new Http1Outlet(peer, request, () -> peer.execute(this::decode), this::onAnswered);
    current = Optional.of(outlet);
    checkLater();
    if (!isValid) {
      requests.newReport(peer).onFailed(BAD_HEAD);
      var _ = JsonCall.refuse(outlet, BAD_HEAD);
      return;
    }
    boolean hasNoBody = decoder.pollEmptyBody();
    if (HttpUtil.is100ContinueExpected(request)) {
      var _ = link.channel().writeAndFlush(Unpooled.wrappedBuffer(CONTINUE));
    }
    Head head = new Head(request.method().name(), request.uri(), request.headers()::get, peer, requests.newReport(peer));
    outlet.connect(() -> requests.open(head, outlet, false), hasNoBody);
  }

  private void checkLater() {
    link.setDeadline(CHECK_INTERVAL, () -> {
      current.ifPresent(outlet -> outlet.incoming().checkArrival());
      checkLater();
    });
  }

  /**
   * A close with unread bytes would reset the connection, and the client could lose the response. So the client closes
   * first.
   */
  private void onAnswered(boolean keepsAlive) {
    endCurrent();
    if (isStopping) {
      link.closeNow();
    } else if (!keepsAlive) {
      isEnding = true;
      link.shutDownOutput();
    }
    link.setDeadline(keepsAlive ? IDLE_LIMIT : CHECK_INTERVAL, link::closeNow);
    decode();
  }

  private void endCurrent() {
    current.ifPresent(outlet -> outlet.incoming().onClosed());
    current = Optional.empty();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    isStopping |= event == EtcdPort.Stopping.INSTANCE;
    if (isStopping && current.isEmpty()) {
      link.closeNow();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    isEnding = true;
    endCurrent();
    decoder.close();
  }
}
