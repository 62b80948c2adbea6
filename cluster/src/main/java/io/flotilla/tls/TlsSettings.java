package io.flotilla.tls;

import com.typesafe.config.Config;
import io.flotilla.settings.SettingsReader;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The paths of PEM files. Each may be empty.
 *
 * @param certificate the own certificate, followed by those of intermediate authorities
 * @param key the private key of the certificate; empty: this side does not prove who it is
 * @param authorities the trusted certificates; empty: those that the JDK trusts
 * @param trustsOnlyNodes whether the other side's certificate must have a DNS name in common with the own one. Otherwise any client certificate of
 *     the same authority could pose as a node
 */
public record TlsSettings(String certificate, String key, String authorities, boolean trustsOnlyNodes) {
  public static Optional<TlsSettings> ofRemoting(Config root) {
    return read(SettingsReader.ofBlock(root, "flotilla.remoting.tls"), "ca", true);
  }

  public static Optional<TlsSettings> ofHttp(Config root) {
    return read(SettingsReader.ofBlock(root, "flotilla.http.tls"), "client-ca", false);
  }

  private static Optional<TlsSettings> read(SettingsReader block, String authorities, boolean betweenNodes) {
    if (Stream.of("certificate", "key", authorities).allMatch(key -> block.anyText(key).isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(new TlsSettings(absolute(block.text("certificate")), absolute(block.text("key")),
        absolute(betweenNodes ? block.text(authorities) : block.anyText(authorities)), betweenNodes));
  }

  /** The JVMs of jobs run in other folders. */
  private static String absolute(String path) {
    return path.isEmpty() ? path : Path.of(path).toAbsolutePath().toString();
  }

  public TlsSettings withoutKey() {
    return new TlsSettings(certificate, "", authorities, trustsOnlyNodes);
  }
}
