package io.flotilla.node;

import com.typesafe.config.Config;
import io.flotilla.http.HttpSettings;
import io.flotilla.settings.SettingsReader;
import java.net.InetAddress;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A port on which a node listens. The node checks that it is free, and that it is on loopback unless it has TLS.
 *
 * @param purpose completes the words "the port for"
 * @param block the configuration block with the keys {@code host} and {@code port}, and perhaps {@code bind-host}
 * @param host the address on which the port listens
 * @param number 0: any free port
 * @param tlsBlock the block whose {@code certificate} or {@code key-store} turns TLS on; empty if the port never has TLS
 */
public record Port(String purpose, String block, String host, int number, Optional<String> tlsBlock) {
  static final String INSECURE = "flotilla.insecure";

  public String numberKey() {
    return block + ".port";
  }

  /** Without TLS, anyone who can reach a port can read and change everything. So only loopback addresses are accepted by default. */
  void refuseIfOpen(Config config) {
    String bindHost = block + ".bind-host";
    refuseIfOpen(config, config.hasPath(bindHost) && !config.getString(bindHost).isEmpty() ? bindHost : block + ".host");
  }

  /** The same for a port whose host comes from this key. */
  void refuseIfOpen(Config config, String key) {
    SettingsReader reader = SettingsReader.of(config);
    if (!reader.isOn(INSECURE) && !hasTls(reader) && !HttpSettings.hasAddress(host, InetAddress::isLoopbackAddress)) {
      throw new IllegalArgumentException("%s = %s: must be a loopback address such as 127.0.0.1, unless %s%s = on"
          .formatted(key, host, tlsBlock.map(tls -> tls + ".certificate is set or ").orElse(""), INSECURE));
    }
  }

  private boolean hasTls(SettingsReader reader) {
    return tlsBlock.stream().flatMap(tls -> Stream.of(tls + ".certificate", tls + ".key-store"))
        .anyMatch(key -> !reader.anyText(key).isEmpty());
  }
}
