package io.flotilla.etcd.socket;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.flotilla.port.ClientFailures;
import io.flotilla.port.Link;
import io.flotilla.port.budget.User;
import io.flotilla.tls.CommonName;
import io.flotilla.traffic.ClientAddress;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http2.Http2Exception;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells HTTP/2 from HTTP/1.1 by the first bytes, with TLS too. Then it puts the handler of that protocol in its own
 * place.
 *
 * <p>A full port speaks only HTTP/1.1 on new connections that can displace no other. After the first frame of HTTP/2, a gRPC
 * client would count the node as usable, and would send it calls that other nodes could serve.
 */
final class ProtocolChooser extends ByteToMessageDecoder {
  private static final String HTTP2_START = "PRI ";

  private final Link link;
  private final Requests requests;
  private final boolean isSpare;

  ProtocolChooser(Link link, Requests requests) {
    this.link = link;
    this.requests = requests;
    isSpare = !requests.places().mayHavePlaceFor(User.tenantOf(requests.gateway().userBeforeLogin(), ClientAddress.of(link.peer()).host()));
    if (isSpare) {
      link.offerProtocols("http/1.1", "h2");
    }
    link.setDeadline(Requests.ARRIVAL_LIMIT, link::closeNow);
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (in.readableBytes() >= HTTP2_START.length()) {
      boolean isHttp2 = in.toString(in.readerIndex(), HTTP2_START.length(), ISO_8859_1).equals(HTTP2_START);
      if (isHttp2 && isSpare) {
        in.skipBytes(in.readableBytes());
        requests.turnAway(link, "");
        return;
      }
      Peer peer = new Peer(link, requests.newAccounts(), requests.places(), link.tlsSession().flatMap(CommonName::of));
      context.pipeline().addLast(isHttp2 ? Http2Streams.create(peer, requests) : new Http1Requests(peer, requests),
          new Ending(link));
      context.pipeline().remove(this);
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event == EtcdPort.Stopping.INSTANCE) {
      link.closeNow();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
    new Ending(link).exceptionCaught(context, failure);
  }

  /** Closes a connection that has failed. */
  private static final class Ending extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(EtcdPort.class);

    private final Link link;

    Ending(Link link) {
      this.link = link;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
      boolean isOfClient = failure instanceof IOException || failure instanceof DecoderException
          || failure instanceof Http2Exception;
      if (isOfClient) {
        LOG.debug("The connection of {} has failed: {}", link.peer(), ClientFailures.describe(failure));
      } else {
        LOG.error("The connection of {} has failed", link.peer(), failure);
      }
      link.closeNow();
    }
  }
}
