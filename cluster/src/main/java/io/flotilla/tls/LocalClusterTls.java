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

/** Gives a node or a cluster client the certificate of the local cluster that it connects to. So neither needs a setting. */
public final class LocalClusterTls {
  /** The setting with the cluster's folder. */
  public static final String FOLDER = "flotilla.remoting.local-cluster";

  private static final String PORT = "flotilla.remoting.port";
  private static final String CERTIFICATE = TlsSettings.REMOTING + ".certificate";

  private LocalClusterTls() {}

  /**
   * Returns the configuration with that certificate. Returns it unchanged if it has TLS of its own, or if no contact is a node that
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
    return Files.isReadable(certificate) && hasNodeAt(folder, contacts)
        ? LocalCertificate.settingsFor(certificate).withFallback(root)
        : root;
  }

  /** Whether the node with this configuration file, which {@code up} has written, uses the cluster's certificate. */
  public static boolean isUsedBy(Config node) {
    return node.hasPath(CERTIFICATE) && Path.of(node.getString(CERTIFICATE)).endsWith(LocalCertificate.FILE);
  }

  /** Unlike {@code nodes.json}, the nodes' configuration files also exist while the cluster is down. */
  private static boolean hasNodeAt(Path folder, Collection<String> contacts) {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder.resolve("conf"), "*.conf")) {
      for (Path file : files) {
        Config node = ConfigFactory.parseFile(file.toFile());
        if (isUsedBy(node) && isAmong(node.getInt(PORT), contacts)) {
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException("%s = %s: cannot read its folder conf: %s".formatted(FOLDER, folder, e), e);
    }
  }

  private static boolean isAmong(int port, Collection<String> contacts) {
    return contacts.contains("127.0.0.1:" + port) || contacts.contains("localhost:" + port);
  }
}
