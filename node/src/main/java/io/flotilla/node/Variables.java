package io.flotilla.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The configuration in the environment. Each key has a variable: {@code flotilla.http.port} is
 * {@code FLOTILLA_HTTP_PORT}. An empty variable counts as not set.
 */
public final class Variables {
  /** The variables of the launcher, of the command line and of the build. */
  static final Pattern OF_OTHER_PROGRAMS =
      Pattern.compile("FLOTILLA_(NODE_OPTIONS|ENDPOINT|ACCESS_TOKEN|BACKUP_KEY_FILE|S3_ADDRESSING_STYLE|TOKEN|LEASE|REQUIRE_.*)");

  /** The variables that turn on access control, TLS or SASL. A password may be empty on purpose. */
  private static final Pattern OF_SECURITY = Pattern.compile("FLOTILLA_(ACCESS|\\w+_TLS_\\w+(?<!PASSWORD)|\\w+_SASL_USERS)");
  /** For a service named flotilla-http, Kubernetes sets FLOTILLA_HTTP_PORT to such a value. */
  private static final Pattern SERVICE_LINK = Pattern.compile("(tcp|udp|sctp)://.*");
  /** A file of variables with CRLF leaves this in a value, and so does a secret that was written by echo. */
  private static final Pattern LINE_END = Pattern.compile("[\\r\\n]+\\z");

  /** The values by the names of their variables. */
  private final SortedMap<String, String> values = new TreeMap<>();
  /** All keys by the names of their variables. Empty without values, because reading them would delay a command. */
  private final SortedMap<String, String> keys = new TreeMap<>();
  private final SortedSet<String> emptySecurityVariables = new TreeSet<>();

  public Variables(Map<String, String> environment) {
    environment.forEach((name, given) -> {
      String value = LINE_END.matcher(given).replaceFirst("");
      if (name.startsWith("FLOTILLA_") && !OF_OTHER_PROGRAMS.matcher(name).matches() && !value.isEmpty()) {
        values.put(name, value);
      } else if (value.isEmpty() && OF_SECURITY.matcher(name).matches()) {
        emptySecurityVariables.add(name);
      }
    });
    if (!values.isEmpty()) {
      allKeys().forEach(key -> keys.put(nameOf(key), key));
    }
  }

  /** The keys of {@code reference.conf}, without the system properties that the library would add. */
  static List<String> allKeys() {
    return ConfigFactory.defaultReferenceUnresolved().resolve().withOnlyPath("flotilla").entrySet().stream()
        .map(Map.Entry::getKey).toList();
  }

  static String nameOf(String key) {
    return key.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);
  }

  /** The variables that set a key, each with its key. */
  public SortedMap<String, String> settings() {
    SortedMap<String, String> settings = new TreeMap<>(keys);
    settings.keySet().removeIf(name -> !values.containsKey(name) || isServiceLink(name));
    return settings;
  }

  private boolean isServiceLink(String name) {
    return name.endsWith("_PORT") && SERVICE_LINK.matcher(values.get(name)).matches();
  }

  /** Each value is a text. The code that reads the key converts it. */
  public Config config() {
    return settings().entrySet().stream()
        .map(setting -> ConfigFactory.parseMap(Map.of(setting.getValue(), values.get(setting.getKey())), setting.getKey()))
        .reduce(ConfigFactory.empty(), Config::withFallback);
  }

  /**
   * The same without the variables that the file substitutes. Otherwise {@code ${FLOTILLA_PERSISTENCE_DIRECTORY}"/n1"} in a
   * file would lose its suffix, and the node would start with another folder.
   *
   * @param file not yet resolved
   */
  Config overriding(Config file) {
    String substitutions = file.root().render(ConfigRenderOptions.concise());
    Config config = config();
    for (Map.Entry<String, String> setting : settings().entrySet()) {
      if (UnknownKeys.isSubstituted(setting.getKey(), substitutions)) {
        config = config.withoutPath(setting.getValue());
      }
    }
    return config;
  }

  /**
   * One warning for each variable that has no effect. None quotes a value, which may be a password.
   *
   * @param file not yet resolved. A variable that it substitutes has an effect
   */
  public List<String> warnings(Config file) {
    String substitutions = file.root().render(ConfigRenderOptions.concise());
    List<String> warnings = new ArrayList<>();
    for (String name : values.keySet()) {
      if (isServiceLink(name)) {
        warnings.add("The variable %s is ignored, because it is the link of a Kubernetes service".formatted(name));
      } else if (!keys.containsKey(name) && !UnknownKeys.isSubstituted(name, substitutions)) {
        warnings.add("The variable %s has no effect, because no setting has this name%s".formatted(name,
            UnknownKeys.similarTo(name, keys.keySet()).map(meant -> ". Did you mean " + meant + "?").orElse("")));
      }
    }
    for (String name : emptySecurityVariables) {
      warnings.add("The variable %s is empty, so it turns on no protection. Give it a value, or unset it".formatted(name));
    }
    return warnings;
  }

  /**
   * Puts the variables into a message about a wrong setting, because the operator has not written the key anywhere.
   * Messages about a file have its path instead of a key.
   *
   * @param arguments the keys that override their variables
   */
  String nameIn(String message, Config arguments) {
    String named = message;
    List<String> paths = new ArrayList<>();
    for (Map.Entry<String, String> setting : settings().entrySet()) {
      if (arguments.hasPath(setting.getValue())) {
        continue;
      }
      String name = setting.getKey();
      Matcher key = Pattern.compile(Pattern.quote(setting.getValue()) + "(?![\\w-]|\\.\\w)").matcher(named);
      if (key.find()) {
        named = key.replaceAll(name);
      } else if (isPath(setting.getValue()) && message.contains(values.get(name))) {
        paths.add(name);
      }
    }
    return paths.isEmpty() ? named : "%s (set by %s)".formatted(named, String.join(" and ", paths));
  }

  private static boolean isPath(String key) {
    return key.endsWith(".directory") || (key.contains(".tls.") && !key.endsWith("password"));
  }
}
