package io.flotilla.tls;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.net.TcpTap;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.remote.artery.tcp.ConfigSSLEngineProvider;
import scala.Option;

/** Connects Pekko's remoting to {@link TlsFiles}. Pekko's own provider for PEM files accepts only RSA keys and no intermediate authorities. */
public final class RemotingTls implements NodeEngines {
  private static final String PROVIDER = "pekko.remote.artery.ssl.ssl-engine-provider";

  private final ActorSystem system;
  private final TlsFiles files;

  public RemotingTls(ActorSystem system) {
    this.system = system;
    files = new TlsFiles(TlsSettings.ofRemoting(system.settings().config()).orElseThrow());
  }

  /** The settings of Pekko that follow from {@code flotilla.remoting.tls}. Checks the files, because Pekko would hide the reason of a failure. */
  public static Config configFor(Config root) {
    Optional<TlsSettings> settings = TlsSettings.ofRemoting(root);
    if (settings.map(TlsFiles::new).isEmpty()) {
      return ConfigFactory.empty();
    }
    Map<String, String> provider = settings.get().keyStores().map(stores -> settingsFor(stores, root))
        .orElse(Map.of(PROVIDER, RemotingTls.class.getName()));
    return ConfigFactory.parseMap(provider).withFallback(ConfigFactory.parseString("pekko.remote.artery.transport = tls-tcp"));
  }

  /** A provider that the operator has chosen stays. */
  private static Map<String, String> settingsFor(KeyStores stores, Config root) {
    Map<String, String> settings = new HashMap<>(stores.pekkoSettings());
    if (!root.hasPath(PROVIDER) || root.getString(PROVIDER).equals(ConfigSSLEngineProvider.class.getName())) {
      settings.put(PROVIDER, KeyStoreTls.class.getName());
    }
    return settings;
  }

  @Override
  public SSLEngine createServerSSLEngine(String host, int port) {
    return serverEngineFor(TcpTap.newPeersOf(system));
  }

  @Override
  public SSLEngine serverEngineFor(String peerHost) {
    SSLEngine engine = files.serverEngineFor(peerHost);
    engine.setNeedClientAuth(true);
    return engine;
  }

  @Override
  public SSLEngine createClientSSLEngine(String host, int port) {
    SSLEngine engine = files.context().createSSLEngine(host, port);
    engine.setUseClientMode(true);
    return engine;
  }

  /** See {@link TlsFiles#isHandshakeOnly}. Remoting itself always encrypts. */
  public boolean isHandshakeOnly(InetAddress peer) {
    return files.isHandshakeOnly(peer);
  }

  // PeerTrust has already checked the other side during the handshake.

  @Override
  public Option<Throwable> verifyClientSession(String host, SSLSession session) {
    return Option.empty();
  }

  @Override
  public Option<Throwable> verifyServerSession(String host, SSLSession session) {
    return Option.empty();
  }
}
