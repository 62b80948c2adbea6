package io.flotilla.tls;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.settings.SettingsReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;

/**
 * Gives a node or a cluster client the certificate of the local cluster that it connects to, so that neither needs a setting. A node also
 * gets the cluster's access control. Otherwise it would serve the protected keys to everyone.
 */
public final class LocalClusterSettings {
  /** The setting with the cluster's folder. */
  public static final String FOLDER = "flotilla.remoting.local-cluster";

  private static final String ACCESS = "flotilla.access";
  private static final String PORT = "flotilla.remoting.port";
  private static final String CERTIFICATE = TlsSettings.REMOTING + ".certificate";

  private LocalClusterSettings() {}

  /**
   * Returns the configuration with these settings. Returns it unchanged if it has TLS of its own, or if no contact is a node that
   * uses the certificate.
   *
   * @param contacts as {@code host:port}
   */
  public static Config addTo(Config root, Collection<String> contacts) {
    SettingsReader reader = SettingsReader.of(root);
    if (reader.anyText(FOLDER).isEmpty() || TlsSettings.ofRemoting(root).isPresent()) {
      return root;
    }
    Path folder = reader.path(FOLDER);
    Path certificate = folder.resolve(LocalCertificate.FILE);
    Optional<Config> contact = Files.isReadable(certificate) ? nodeAt(folder, contacts) : Optional.empty();
    if (contact.isEmpty()) {
      return root;
    }
    Config withCertificate = LocalCertificate.settingsFor(certificate).withFallback(root);
    boolean isAccessAuto = root.hasPath(ACCESS) && reader.isAuto(ACCESS);
    return isAccessAuto ? contact.get().withOnlyPath(ACCESS).withFallback(withCertificate) : withCertificate;
  }

  /** Whether the node with this configuration file, which {@code up} has written, uses the cluster's certificate. */
  public static boolean usesCertificate(Config node) {
    return node.hasPath(CERTIFICATE) && Path.of(node.getString(CERTIFICATE)).endsWith(LocalCertificate.FILE);
  }

  /** Unlike {@code nodes.json}, the nodes' configuration files also exist while the cluster is down. */
  private static Optional<Config> nodeAt(Path folder, Collection<String> contacts) {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder.resolve("conf"), "*.conf")) {
      for (Path file : files) {
        Config node = ConfigFactory.parseFile(file.toFile());
        if (usesCertificate(node) && isAmong(node.getInt(PORT), contacts)) {
          return Optional.of(node);
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException("%s = %s: cannot read its folder conf: %s".formatted(FOLDER, folder, e), e);
    }
  }

  private static boolean isAmong(int port, Collection<String> contacts) {
    return contacts.contains("127.0.0.1:" + port) || contacts.contains("localhost:" + port);
  }
}
