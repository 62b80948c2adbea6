package io.flotilla.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.flotilla.cluster.Contact;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.net.Hosts;
import io.flotilla.settings.SettingsReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a list of nodes. A file usually has a list of blocks. A variable or an argument can only give a text, such as
 * {@code n1=10.0.0.1:7355,n2=[fd00::2]:7355}.
 */
final class NodeList {
  private static final Pattern NODE = Pattern.compile("([^=]*)=(\\[[^\\]]*]|[^:]*):([0-9]{1,5})");

  private NodeList() {}

  /** Throws an {@link IllegalArgumentException} with the key, the value and the rule. */
  static List<Contact> read(Config config, String key) {
    try {
      return config.getAnyRef(key) instanceof String text ? parse(key, text)
          : config.getConfigList(key).stream().map(block -> contactOf(key, block)).toList();
    } catch (ConfigException malformed) {
      throw new IllegalArgumentException("%s = %s: must be a list of { id = n1, host = 127.0.0.1, port = 7355 } (%s)"
          .formatted(key, config.hasPath(key) ? config.getAnyRef(key) : null, malformed.getMessage()), malformed);
    }
  }

  private static Contact contactOf(String key, Config block) {
    String host = Hosts.checked("a host in " + key, block.getString("host"));
    return new Contact(block.getString("id"), host, block.getInt("port"));
  }

  /** White space around a node and an extra comma are accepted, because a long list in YAML has several lines. */
  static List<Contact> parse(String key, String text) {
    Map<String, Contact> nodes = new LinkedHashMap<>();
    for (String item : text.split(",", -1)) {
      if (!item.isBlank()) {
        Contact node = parseNode(key, item.strip());
        require(nodes.put(node.id(), node) == null, key, item.strip(), "each id must be listed only once");
      }
    }
    return List.copyOf(nodes.values());
  }

  private static Contact parseNode(String key, String item) {
    Matcher parts = NODE.matcher(item);
    require(parts.matches(), key, item, "must be a list of ID=HOST:PORT, such as n1=10.0.0.1:7355,n2=[fd00::2]:7355");
    require(Registry.isValidNodeId(parts.group(1)), key, item, "the id must be " + Registry.NODE_ID_RULE);
    String host = Hosts.checked("a host in " + key, parts.group(2));
    require(!Hosts.isWildcard(host), key, item, "the host must be an address at which the other nodes reach this node");
    int port = Integer.parseInt(parts.group(3));
    require(port >= 1 && port <= SettingsReader.MAX_PORT, key, item,
        "the port must be from 1 to " + SettingsReader.MAX_PORT);
    return new Contact(parts.group(1), host, port);
  }

  private static void require(boolean holds, String key, String item, String rule) {
    if (!holds) {
      throw new IllegalArgumentException("%s has '%s': %s".formatted(key, item, rule));
    }
  }
}
