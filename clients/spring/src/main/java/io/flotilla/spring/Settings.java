package io.flotilla.spring;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.StreamSupport;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.Environment;

/** Reads {@code flotilla.*}. It is not a {@code @ConfigurationProperties} bean, because Boot's reports of those print values. */
final class Settings {
  static final String URLS = "flotilla.urls";
  static final String TOKEN = "flotilla.token";
  static final String TOKEN_FILE = "flotilla.token-file";
  static final String CA_FILE = "flotilla.ca-file";
  static final String SSL_BUNDLE = "flotilla.ssl.bundle";
  static final String TIMEOUT = "flotilla.timeout";
  static final String FAIL_FAST = "flotilla.fail-fast";
  static final String LOCKS_PREFIX = "flotilla.locks.prefix";
  static final String LOCKS_TTL = "flotilla.locks.ttl";
  static final String SHEDLOCK_PREFIX = "flotilla.shedlock.prefix";
  static final List<String> ALL =
      List.of(URLS, TOKEN, TOKEN_FILE, CA_FILE, SSL_BUNDLE, TIMEOUT, FAIL_FAST, LOCKS_PREFIX, LOCKS_TTL, SHEDLOCK_PREFIX);

  /** An application may keep the settings of its embedded node in the same file. */
  static final Set<String> NODE_BLOCKS = Set.of("access", "admission", "cluster", "etcd", "files", "http", "insecure", "kv", "links", "log",
      "loops", "mapreduce", "node", "persistence", "raft", "remoting", "serialization", "slow-requests", "zookeeper");

  private final List<ConfigurationPropertySource> sources;
  private final Binder binder;

  Settings(Environment environment) {
    sources = StreamSupport.stream(ConfigurationPropertySources.get(environment).spliterator(), false).toList();
    binder = new Binder(sources.stream().map(Settings::withoutFencingToken).toList(),
        new PropertySourcesPlaceholdersResolver(environment));
  }

  /** {@code flotilla lock} gives its command FLOTILLA_LEASE, and a number in FLOTILLA_TOKEN that is not an access token. */
  private static ConfigurationPropertySource withoutFencingToken(ConfigurationPropertySource source) {
    ConfigurationProperty token = source.getConfigurationProperty(ConfigurationPropertyName.of(TOKEN));
    boolean isNumber = token != null && token.getValue().toString().matches("\\d+");
    boolean hasLease = source.getConfigurationProperty(ConfigurationPropertyName.of("flotilla.lease")) != null;
    return isNumber && hasLease ? source.filter(name -> !name.equals(token.getName())) : source;
  }

  Optional<List<String>> urls() {
    return get(URLS, String[].class).map(List::of);
  }

  <T> Optional<T> get(String name, Class<T> type) {
    return checked(name, () -> Optional.ofNullable(binder.bind(name, type).orElse(null)));
  }

  /** An empty text counts as not set, so that a profile can remove a setting. */
  Optional<String> text(String name) {
    return get(name, String.class).map(String::strip).filter(text -> !text.isEmpty());
  }

  /** Runs code that uses a setting, and names the setting if the code fails. */
  static <T> T checked(String name, Callable<T> use) {
    try {
      return use.call();
    } catch (Exception e) {
      Throwable clearest = e instanceof IllegalArgumentException ? e : NestedExceptionUtils.getMostSpecificCause(e);
      throw new StartupException(name + ": " + clearest.getMessage());
    }
  }

  void throwIfBoth(String one, String other) {
    if (text(one).isPresent() && text(other).isPresent()) {
      throw new StartupException(one + " and " + other + " are both set: remove one of them");
    }
  }

  /** Like Boot, it skips environment variables and system properties, because other programs use them too. */
  void throwIfUnknown() {
    for (ConfigurationPropertySource source : sources) {
      if (source instanceof IterableConfigurationPropertySource names && new UnboundElementsSourceFilter().apply(source)) {
        names.stream().filter(Settings::isUnknown).findFirst().ifPresent(name -> {
          throw new StartupException(name + ": unknown setting; must be one of " + String.join(", ", ALL));
        });
      }
    }
  }

  private static boolean isUnknown(ConfigurationPropertyName name) {
    return ConfigurationPropertyName.of("flotilla").isAncestorOf(name)
        && !ConfigurationPropertyName.of(URLS).isParentOf(name)
        && !NODE_BLOCKS.contains(name.getElement(1, ConfigurationPropertyName.Form.DASHED))
        && ALL.stream().map(ConfigurationPropertyName::of).noneMatch(name::equals);
  }
}
