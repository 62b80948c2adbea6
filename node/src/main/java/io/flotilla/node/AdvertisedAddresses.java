package io.flotilla.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.Contact;
import io.flotilla.http.HttpSettings;
import io.flotilla.net.Hosts;
import io.flotilla.settings.SettingsReader;
import java.net.InetAddress;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The addresses that a node publishes. A port may listen on 0.0.0.0, but that address would lead other machines to
 * themselves. Earlier releases had one key for both purposes, so 0.0.0.0 is refused only beside a {@code bind-host}.
 */
final class AdvertisedAddresses {
  private static final Logger LOG = LoggerFactory.getLogger(AdvertisedAddresses.class);
  private static final String REMOTING = "flotilla.remoting";
  private static final String SHUFFLE = "flotilla.mapreduce.shuffle";

  private AdvertisedAddresses() {}

  /** Remoting has no other host that it could advertise, so its wildcard stays. */
  static void checkRemoting(Config config) {
    if (listensByWildcard(config, REMOTING)) {
      LOG.warn("flotilla.remoting.host = {}: nodes and Java clients on other machines cannot reach this node. Set it to "
          + "an address of this machine, and move this value to flotilla.remoting.bind-host", hostOf(config, REMOTING));
    }
  }

  /** If map output is served on all addresses, it is advertised with the host of the actor system. */
  static Config withShuffleHost(Config config) {
    return !listensByWildcard(config, SHUFFLE) ? config : ConfigFactory.parseMap(Map.of(
        SHUFFLE + ".bind-host", hostOf(config, SHUFFLE),
        SHUFFLE + ".host", hostOf(config, REMOTING))).withFallback(config);
  }

  /** If HTTP listens on all addresses, the default URL has the host of the actor system. */
  static String httpUrl(HttpSettings http, Contact self) {
    boolean isEverywhere = HttpSettings.hasAddress(http.host(), InetAddress::isAnyLocalAddress);
    return http.advertisedUrl().map(Object::toString).orElseGet(() -> "%s://%s:%d".formatted(
        http.tls().isPresent() ? "https" : "http", isEverywhere ? self.host() : Hosts.inUri(http.host()), http.port()));
  }

  /** {@code host:port} for a service's clients. A port that listens on all addresses gets the host of the actor system. */
  static String ofPort(String host, int port, Contact self) {
    return Hosts.inUri(Hosts.isWildcard(host) ? self.host() : host) + ":" + port;
  }

  private static boolean listensByWildcard(Config config, String block) {
    String host = hostOf(config, block);
    if (Hosts.isWildcard(host) && !SettingsReader.ofBlock(config, block).anyText("bind-host").isEmpty()) {
      throw new IllegalArgumentException(
          "%s.host = %s: must be an address at which the other nodes reach this node".formatted(block, host));
    }
    return Hosts.isWildcard(host);
  }

  private static String hostOf(Config config, String block) {
    return SettingsReader.ofBlock(config, block).anyText("host");
  }
}
