package io.flotilla.embedded;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.flotilla.node.NodeSettings;
import io.flotilla.node.ServiceFrontend;
import io.flotilla.settings.SettingsReader;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Makes the settings of an embedded node from the application's configuration. */
final class EmbeddedConfig {
  private static final String ID = "flotilla.node.id";
  private static final String INITIAL_NODES = "flotilla.cluster.initial-nodes";
  private static final String MAX_STATE_SIZE = "flotilla.raft.max-state-size";
  /** How the settings of flotilla-spring begin. */
  private static final Pattern OF_SPRING =
      Pattern.compile("(?i)flotilla\\.\"?(urls|token|ca-?file|ssl|timeout|fail-?fast|locks|shedlock)");
  private static final List<String> MESSAGE_KEYS = List.of("large-message-destinations", "advanced.maximum-frame-size",
      "advanced.buffer-pool-size", "advanced.maximum-large-frame-size", "advanced.large-buffer-pool-size");

  /** The JVM belongs to the application. */
  private static final Config GUEST = ConfigFactory.parseString("""
      pekko {
        jvm-exit-on-fatal-error = off
        jvm-shutdown-hooks = off
        coordinated-shutdown { exit-jvm = off, run-by-jvm-shutdown-hook = off }
      }""");

  private EmbeddedConfig() {}

  /**
   * Takes only the block {@code flotilla} of the application's configuration, because its block {@code pekko} is meant for its own
   * actor system. For the same reason no system property overrides a default, as it would in {@code defaultReference}.
   */
  static NodeSettings read(Config application, Config pekko, ServiceFrontend service) {
    try {
      Config reference = reference();
      Config given = GUEST.withFallback(ownBlock(application)).withFallback(pekko);
      Config all = given.withFallback(reference).resolve();
      requireStateSize(SettingsReader.of(all));
      return NodeSettings.from(defaults(all).withFallback(given), reference, List.of(_ -> service));
    } catch (ConfigException malformed) {
      throw new IllegalArgumentException(malformed.getMessage(), malformed);
    }
  }

  /** {@code ConfigFactory.load} includes system properties such as {@code flotilla.urls}, which a node would refuse as unknown. */
  private static Config ownBlock(Config application) {
    Config block = application.resolve().withOnlyPath("flotilla");
    for (Map.Entry<String, ConfigValue> setting : block.entrySet()) {
      boolean isSystemProperty = setting.getValue().origin().description().equals("system properties");
      if (isSystemProperty && OF_SPRING.matcher(setting.getKey()).lookingAt()) {
        block = block.withoutPath(setting.getKey());
      }
    }
    return block;
  }

  /** The defaults of all libraries. Those of the application's other libraries may refer to system properties. */
  private static Config reference() {
    Config properties = ConfigFactory.systemProperties().withoutPath("pekko").withoutPath("flotilla");
    Config reference = ConfigFactory.parseResources("reference.conf").withFallback(properties).resolve();
    // Pekko's file has these keys too, and wins if it comes first on the class path. The client's copy of them has no such rival.
    for (String key : MESSAGE_KEYS) {
      String path = "pekko.remote.artery." + key;
      reference = reference.withValue(path, reference.getValue("flotilla.kv.client.system." + path));
    }
    return reference;
  }

  private static void requireStateSize(SettingsReader reader) {
    if (reader.size(MAX_STATE_SIZE, 0, Long.MAX_VALUE) == 0) {
      throw new IllegalArgumentException(
          MAX_STATE_SIZE + ": must be set in an embedded node, for example to 64 MiB, because the heap is the application's");
    }
  }

  /** What differs from the defaults of a process. */
  private static Config defaults(Config all) {
    SettingsReader reader = SettingsReader.of(all);
    Config defaults = namesNoNode(all) ? alone(reader) : ConfigFactory.empty();
    for (String key : List.of("flotilla.http.enabled", "flotilla.mapreduce.enabled")) {
      defaults = reader.isAuto(key) ? defaults.withValue(key, ConfigValueFactory.fromAnyRef("off")) : defaults;
    }
    return defaults;
  }

  private static boolean namesNoNode(Config all) {
    return all.getAnyRef(INITIAL_NODES).equals(List.of()) && all.getAnyRef("flotilla.cluster.contacts").equals(List.of());
  }

  /** The node founds a cluster of its own. */
  private static Config alone(SettingsReader reader) {
    String id = reader.anyText(ID).isEmpty() ? "n1" : reader.anyText(ID);
    Map<String, Object> self = Map.of("id", id, "host", reader.text("flotilla.remoting.host"),
        "port", reader.integer("flotilla.remoting.port", 1, SettingsReader.MAX_PORT));
    return ConfigFactory.parseMap(Map.of(ID, id, INITIAL_NODES, List.of(self)));
  }
}
