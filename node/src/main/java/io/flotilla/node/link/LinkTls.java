package io.flotilla.node.link;

import com.typesafe.config.Config;
import io.flotilla.port.TlsLayer;
import io.flotilla.tls.NodeEngines;
import io.flotilla.tls.RemotingTls;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.DecoderException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import scala.Option;

/** Gives links the TLS of remoting. It asks Pekko's configured provider, so all settings of that provider apply too. */
final class LinkTls {
  private static final String ARTERY = "pekko.remote.artery.";

  /** Empty if remoting has no TLS. */
  private final Optional<SSLEngineProvider> provider;
  private final ExecutorService handshakes;

  LinkTls(ActorSystem<?> system, ExecutorService handshakes) {
    this.handshakes = handshakes;
    Config config = system.settings().config();
    provider = config.getString(ARTERY + "transport").equalsIgnoreCase("tls-tcp")
        ? Optional.of(create(system, config.getString(ARTERY + "ssl.ssl-engine-provider"))) : Optional.empty();
  }

  private static SSLEngineProvider create(ActorSystem<?> system, String className) {
    try {
      return Class.forName(className, true, system.dynamicAccess().classLoader()).asSubclass(SSLEngineProvider.class)
          .getConstructor(org.apache.pekko.actor.ActorSystem.class).newInstance(system.classicSystem());
    } catch (ReflectiveOperationException unusable) {
      throw new IllegalArgumentException("links cannot use the TLS provider " + className, unusable);
    }
  }

  /**
   * Adds TLS to an empty pipeline, if remoting has it.
   *
   * @param server the listening side of the connection
   * @return must be called after the handshake, and throws if the provider refuses the other side
   */
  Runnable addTo(SocketChannel channel, InetSocketAddress server, boolean isClient) {
    if (provider.isEmpty()) {
      return () -> {};
    }
    SSLEngineProvider engines = provider.get();
    String host = server.getHostString();
    SSLEngine engine = isClient ? engines.createClientSSLEngine(host, server.getPort())
        : serverEngine(engines, server, channel.remoteAddress());
    TlsLayer.addTo(channel, engine, handshakes);
    InetSocketAddress peer = isClient ? server : channel.remoteAddress();
    if (engines instanceof RemotingTls own && !peer.isUnresolved() && own.isHandshakeOnly(peer.getAddress())) {
      channel.pipeline().addLast(new EndOfTls(isClient));
    }
    return () -> throwIfRefused(isClient ? engines.verifyClientSession(host, engine.getSession())
        : engines.verifyServerSession(host, engine.getSession()));
  }

  private static SSLEngine serverEngine(SSLEngineProvider engines, InetSocketAddress server, InetSocketAddress peer) {
    return engines instanceof NodeEngines own
        ? own.serverEngineFor(peer.getHostString())
        : engines.createServerSSLEngine(server.getHostString(), server.getPort());
  }

  private static void throwIfRefused(Option<Throwable> refusal) {
    if (refusal.isDefined()) {
      throw new DecoderException(refusal.get());
    }
  }
}
