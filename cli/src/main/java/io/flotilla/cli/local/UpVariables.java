package io.flotilla.cli.local;

import com.typesafe.config.ConfigFactory;
import io.flotilla.node.Variables;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/** A node's environment variables, for {@code up}. Each counts like {@code -D}, or is the default of the option that has its meaning. */
final class UpVariables implements IDefaultValueProvider {
  private static final Map<String, String> KEYS_OF_OPTIONS = Map.of(
      "--http-port", "flotilla.http.port",
      "--groups", "flotilla.cluster.groups",
      "--zones", "flotilla.node.zone");

  @Override
  public String defaultValue(ArgSpec argument) {
    String key = argument instanceof OptionSpec option ? KEYS_OF_OPTIONS.get(option.longestName()) : null;
    return key != null && variables().config().hasPath(key) ? valueOf(key) : null;
  }

  /** The keys that no option stands for, by the names of their variables. */
  static SortedMap<String, String> keys() {
    SortedMap<String, String> keys = new TreeMap<>(variables().settings());
    keys.values().removeAll(KEYS_OF_OPTIONS.values());
    return keys;
  }

  static String valueOf(String key) {
    return variables().config().getString(key);
  }

  /** One for each variable that no node would obey either. */
  static List<String> warnings() {
    return variables().warnings(ConfigFactory.empty());
  }

  private static Variables variables() {
    return new Variables(System.getenv());
  }
}
