package io.flotilla.zookeeper.socket;

import io.flotilla.zookeeper.wire.Identity;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;

/** What differs between channels with and without TLS. */
final class Peers {
  private Peers() {}

  /** The client's address, and the subject of its certificate if it has one. */
  static List<Identity> identitiesOf(SocketChannel channel) {
    String address = channel.remoteAddress().getAddress().getHostAddress().replaceFirst("%.*", ""); // An IPv6 address may name its interface.
    return Stream.concat(Stream.of(new Identity(Identity.IP, address)), tlsOf(channel).flatMap(Peers::subjectOf).stream()).toList();
  }

  private static Optional<Identity> subjectOf(SslHandler tls) {
    try {
      return Optional.of(new Identity(Identity.X509, tls.engine().getSession().getPeerPrincipal().getName()));
    } catch (SSLPeerUnverifiedException _) {
      return Optional.empty();
    }
  }

  /** Tells the client that nothing more follows. */
  static void shutDownOutput(SocketChannel channel) {
    var _ = tlsOf(channel).map(SslHandler::closeOutbound).orElseGet(channel::newSucceededFuture).addListener(_ -> {
      var _ = channel.shutdownOutput();
    });
  }

  /** Passes TLS by, which would wait for the client to read its farewell. */
  static void closeNow(SocketChannel channel) {
    ChannelHandlerContext first = channel.pipeline().firstContext();
    var _ = first == null ? channel.close() : first.close();
  }

  private static Optional<SslHandler> tlsOf(SocketChannel channel) {
    return Optional.ofNullable(channel.pipeline().get(SslHandler.class));
  }
}
