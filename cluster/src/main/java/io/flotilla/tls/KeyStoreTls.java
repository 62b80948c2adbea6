package io.flotilla.tls;

import io.flotilla.net.TcpTap;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.remote.artery.tcp.ConfigSSLEngineProvider;

/** Pekko's provider for key stores, which here also reports the certificates that it refuses. */
public final class KeyStoreTls extends ConfigSSLEngineProvider implements NodeEngines {
  private final ActorSystem system;

  public KeyStoreTls(ActorSystem system) {
    super(system);
    this.system = system;
  }

  @Override
  public TrustManager[] trustManagers() {
    return PeerTrust.around(super.trustManagers(), Set.of(), new Refusals(TlsSettings.REMOTING));
  }

  @Override
  public SSLEngine createServerSSLEngine(String host, int port) {
    return serverEngineFor(TcpTap.newPeersOf(system));
  }

  @Override
  public SSLEngine serverEngineFor(String peerHost) {
    return super.createServerSSLEngine(peerHost, TlsFiles.NO_PORT);
  }
}
