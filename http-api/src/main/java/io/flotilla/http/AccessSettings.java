package io.flotilla.http;

import com.typesafe.config.Config;
import io.flotilla.cluster.access.AccessMode;
import io.flotilla.etcd.EtcdSettings;
import io.flotilla.net.AdvertisedUrl;
import io.flotilla.port.AllowedHosts;
import io.flotilla.s3.S3Settings;
import io.flotilla.settings.SettingsReader;
import io.flotilla.zookeeper.ZooKeeperSettings;
import java.net.InetAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Whom the ports for clients let in. It follows from {@code flotilla.access}, {@code flotilla.insecure} and the node's addresses. */
public record AccessSettings(AccessMode mode, AllowedHosts hosts) {
  private static final String ACCESS = "flotilla.access";

  /** Throws an {@link IllegalArgumentException} with the key, its value and the rule. */
  static AccessSettings from(Config root) {
    AccessMode mode = modeOf(root);
    SettingsReader reader = SettingsReader.of(root);
    List<String> names = new ArrayList<>(reader.hostNames(AllowedHosts.SETTING));
    names.addAll(ownHosts(root));
    String domain = S3Settings.isOn(root) ? reader.anyText(S3Settings.BLOCK + ".domain") : "";
    if (!domain.isEmpty()) {
      names.addAll(List.of(domain, "*." + domain));
    }
    return new AccessSettings(mode, mode == AccessMode.CONTROLLED ? AllowedHosts.ALL : AllowedHosts.of(names));
  }

  static AccessMode modeOf(Config root) {
    SettingsReader reader = SettingsReader.of(root);
    boolean isInsecure = reader.isOn("flotilla.insecure");
    Optional<String> clientCa = clientCaKey(root);
    boolean isOn = reader.isAuto(ACCESS) ? clientCa.isPresent() || (!isInsecure && !isLocal(root)) : reader.isOn(ACCESS);
    if (isOn) {
      return AccessMode.CONTROLLED;
    }
    if (clientCa.isPresent()) {
      throw new IllegalArgumentException(
          "%s = off: would let clients without a certificate in, although %s is set. Remove one of the two".formatted(ACCESS, clientCa.get()));
    }
    return isInsecure ? AccessMode.INSECURE : AccessMode.ORDINARY;
  }

  /** ZooKeeper's {@code client-ca} does not count, because that port has no users of Flotilla, and protects itself. */
  private static Optional<String> clientCaKey(Config root) {
    Stream<String> blocks = EtcdSettings.isOn(root) ? Stream.of("flotilla.http.tls", EtcdSettings.TLS) : Stream.of("flotilla.http.tls");
    return blocks.map(block -> block + ".client-ca").filter(key -> !SettingsReader.of(root).anyText(key).isEmpty()).findFirst();
  }

  private static boolean isLocal(Config root) {
    return ownHosts(root).stream().allMatch(host -> HttpSettings.hasAddress(host, InetAddress::isLoopbackAddress));
  }

  /**
   * Remoting counts too. Otherwise a node with HTTP on loopback would open the whole cluster to its machine's users.
   * So do the advertised addresses, because a proxy or a tunnel forwards from them.
   */
  private static List<String> ownHosts(Config root) {
    SettingsReader reader = SettingsReader.of(root);
    List<String> hosts = new ArrayList<>(List.of(reader.text("flotilla.http.host"), reader.text("flotilla.remoting.host")));
    HttpSettings.remotingBindHost(reader).ifPresent(hosts::add);
    AdvertisedUrl.read(reader, HttpSettings.ADVERTISED_URL).map(URI::getHost).ifPresent(hosts::add);
    if (ZooKeeperSettings.isOn(root)) {
      hosts.add(reader.text(ZooKeeperSettings.HOST));
    }
    if (EtcdSettings.isOn(root)) {
      hosts.add(reader.text(EtcdSettings.HOST));
      AdvertisedUrl.read(reader, EtcdSettings.ADVERTISED_URL).map(URI::getHost).ifPresent(hosts::add);
    }
    return hosts;
  }
}
