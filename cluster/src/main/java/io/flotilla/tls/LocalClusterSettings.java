package io.flotilla.tls;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.flotilla.settings.SettingsReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;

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
    Optional<Config> contact = nodeAt(folder, contacts);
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
    Path certificate = folder.resolve(LocalCertificate.FILE);
    Path conf = folder.resolve("conf");
    if (!Files.isReadable(certificate) || !Files.isDirectory(conf)) {
      return Optional.empty();
    }
    try (Stream<Path> files = Files.list(conf)) {
      if (!isOwn(certificate)) {
        return Optional.empty();
      }
      return files.flatMap(file -> read(file).stream())
          .filter(node -> usesCertificate(node) && isAmong(node.getInt(PORT), contacts)).findFirst();
    } catch (IOException e) {
      throw new UncheckedIOException("%s = %s: cannot be read: %s".formatted(FOLDER, folder, e), e);
    }
  }

  /** In a shared folder, another account could offer a certificate whose key it has. Only an account in a container lacks a name. */
  private static boolean isOwn(Path file) throws IOException {
    String owner = Files.getOwner(file).getName();
    return ProcessHandle.current().info().user().orElse(owner).equals(owner);
  }

  /** A damaged file must not stop a program that has other contacts. */
  private static Optional<Config> read(Path file) {
    try {
      return Optional.of(ConfigFactory.parseFile(file.toFile()));
    } catch (ConfigException _) {
      return Optional.empty();
    }
  }

  private static boolean isAmong(int port, Collection<String> contacts) {
    return contacts.contains("127.0.0.1:" + port) || contacts.contains("localhost:" + port);
  }
}
