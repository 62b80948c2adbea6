package io.flotilla.tls;

import com.typesafe.config.Config;
import io.flotilla.os.UserPaths;
import io.flotilla.settings.SettingsReader;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The paths of PEM files, each of which may be empty, or key stores in their place.
 *
 * @param certificate the own certificate, followed by those of intermediate authorities
 * @param key the private key of the certificate; empty: this side does not prove who it is
 * @param authorities the trusted certificates; empty: those that the JDK trusts
 * @param trustsOnlyNodes whether the other side's certificate must have a DNS name in common with the own one. Otherwise any client certificate of
 *     the same authority could pose as a node
 * @param peerName the only DNS name that counts for that; empty: each name of the own certificate
 * @param block the path of these settings, for the log and the metrics; empty: they are the options of a command
 */
public record TlsSettings(String certificate, String key, String authorities, boolean trustsOnlyNodes,
    Optional<KeyStores> keyStores, String peerName, String block) {
  static final String REMOTING = "flotilla.remoting.tls";

  private static final String CLIENT_CA = "flotilla.http.tls.client-ca";

  public TlsSettings(String certificate, String key, String authorities, boolean trustsOnlyNodes) {
    this(certificate, key, authorities, trustsOnlyNodes, Optional.empty(), "", trustsOnlyNodes ? REMOTING : "");
  }

  public static Optional<TlsSettings> ofRemoting(Config root) {
    Optional<TlsSettings> settings = read(root, REMOTING, "ca", true);
    boolean acceptsClientCertificates = root.hasPath(CLIENT_CA) && !SettingsReader.of(root).anyText(CLIENT_CA).isEmpty();
    if (acceptsClientCertificates && settings.flatMap(TlsSettings::keyStores).isPresent()) {
      throw new IllegalArgumentException(CLIENT_CA + " needs PEM files in flotilla.remoting.tls. With a trust-store, "
          + "nodes do not check each other's names, so a client's certificate could pose as a node");
    }
    return settings;
  }

  public static Optional<TlsSettings> ofHttp(Config root) {
    return ofServer(root, "flotilla.http.tls");
  }

  /** Reads the block of a port for clients. */
  public static Optional<TlsSettings> ofServer(Config root, String block) {
    return read(root, block, "client-ca", false);
  }

  private static Optional<TlsSettings> read(Config root, String path, String authorities, boolean betweenNodes) {
    SettingsReader block = SettingsReader.ofBlock(root, path);
    Optional<KeyStores> keyStores = KeyStores.read(block, betweenNodes);
    String peerName = betweenNodes ? block.anyText("peer-name") : "";
    if (Stream.of("certificate", "key", authorities).allMatch(key -> block.anyText(key).isEmpty())) {
      if (!peerName.isEmpty()) {
        throw new IllegalArgumentException("%s.peer-name = %s: needs PEM files (certificate, key, ca)".formatted(path, peerName));
      }
      return keyStores.map(_ -> new TlsSettings("", "", "", false, keyStores, "", path));
    }
    if (keyStores.isPresent()) {
      throw new IllegalArgumentException(
          "%s: must have either a key-store or PEM files (certificate, key, %s), but not both".formatted(path, authorities));
    }
    return Optional.of(new TlsSettings(absolute(block.text("certificate")), absolute(block.text("key")),
        absolute(betweenNodes ? block.text(authorities) : block.anyText(authorities)), betweenNodes,
        Optional.empty(), peerName, path));
  }

  /** The JVMs of jobs run in other folders. */
  static String absolute(String path) {
    return path.isEmpty() ? path : UserPaths.of(path).toAbsolutePath().toString();
  }

  public TlsSettings withoutKey() {
    return new TlsSettings(certificate, "", authorities, trustsOnlyNodes, keyStores.map(KeyStores::withoutKey), peerName, block);
  }
}
