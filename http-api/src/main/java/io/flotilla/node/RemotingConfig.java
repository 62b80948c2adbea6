package io.flotilla.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.flotilla.net.Hosts;
import io.flotilla.tls.RemotingTls;
import java.util.HashMap;
import java.util.Map;

/** Translates {@code flotilla.remoting} into settings of Pekko's remoting, Artery. */
final class RemotingConfig {
  private static final String ARTERY = "pekko.remote.artery.";

  private RemotingConfig() {}

  static Config of(Config config) {
    Config remoting = config.getConfig("flotilla.remoting");
    Map<String, Object> settings = new HashMap<>();
    settings.put(ARTERY + "canonical.hostname", Hosts.checked("flotilla.remoting.host", remoting.getString("host")));
    settings.put(ARTERY + "canonical.port", remoting.getValue("port").unwrapped());
    return ConfigFactory.parseMap(settings).withFallback(RemotingTls.configFor(config));
  }
}
