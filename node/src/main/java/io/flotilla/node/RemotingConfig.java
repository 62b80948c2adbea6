package io.flotilla.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.http.HttpSettings;
import io.flotilla.net.Hosts;
import io.flotilla.settings.SettingsReader;
import io.flotilla.tls.RemotingTls;
import io.flotilla.tls.TlsSettings;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.Map;

/** Translates {@code flotilla.remoting} into settings of Pekko's remoting, Artery. */
final class RemotingConfig {
  private static final String ARTERY = "pekko.remote.artery.";

  private RemotingConfig() {}

  /** The address on which remoting listens, and so the other ports for nodes. It resolves the two placeholders of Pekko. */
  static String bindHost(SettingsReader reader) {
    String host = HttpSettings.remotingBindHost(reader).orElse(reader.text("flotilla.remoting.host"));
    try {
      return switch (host) {
        case "<getHostAddress>" -> InetAddress.getLocalHost().getHostAddress();
        case "<getHostName>" -> InetAddress.getLocalHost().getHostName();
        default -> host;
      };
    } catch (UnknownHostException unknown) {
      throw new IllegalArgumentException("flotilla.remoting.bind-host = %s: %s".formatted(host, unknown.getMessage()), unknown);
    }
  }

  /** Whether every account of the machine can send any message to the node, and the operator has not accepted that. */
  static boolean admitsStrangers(Config config) {
    return TlsSettings.ofRemoting(config).isEmpty() && !SettingsReader.of(config).isOn(Port.INSECURE);
  }

  static Config of(Config config) {
    Config remoting = config.getConfig("flotilla.remoting");
    Map<String, Object> settings = new HashMap<>();
    settings.put(ARTERY + "canonical.hostname", Hosts.checked("flotilla.remoting.host", remoting.getString("host")));
    settings.put(ARTERY + "canonical.port", remoting.getValue("port").unwrapped());
    SettingsReader reader = SettingsReader.ofBlock(config, "flotilla.remoting");
    if (!reader.anyText("bind-host").isEmpty()) {
      settings.put(ARTERY + "bind.hostname", reader.anyText("bind-host"));
    }
    int bindPort = reader.integer("bind-port", 0, SettingsReader.MAX_PORT);
    if (bindPort != 0) {
      settings.put(ARTERY + "bind.port", bindPort);
    }
    return ConfigFactory.parseMap(settings).withFallback(RemotingTls.configFor(config));
  }
}
