package io.flotilla.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValueFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** The configuration keys of earlier releases. Each is translated to a current key, or ignored with a warning. */
public final class OldKeys {
  private static final String MAX_SESSIONS = "flotilla.kv.max-sessions";
  private static final String BACKUP_ENABLED = "flotilla.mapreduce.backup.enabled";
  private static final String SNAPSHOT_CHUNK_SIZE = "flotilla.raft.snapshot-chunk-size";
  private static final String JOURNAL_PLUGIN = "flotilla.raft.journal-plugin";
  private static final String SNAPSHOT_PLUGIN = "flotilla.raft.snapshot-plugin";
  private static final String MAX_SESSION_SIZE = "flotilla.kv.max-session-size";
  private static final String CATCH_UP_SIZE = "flotilla.raft.catch-up-message-size";
  private static final long BYTES_PER_SESSION = 300;

  /** No key for security belongs here. Otherwise an operator would rely on a protection that is off. */
  private static final Set<String> KEYS = Set.of(
      MAX_SESSIONS, BACKUP_ENABLED, SNAPSHOT_CHUNK_SIZE, JOURNAL_PLUGIN, SNAPSHOT_PLUGIN,
      "flotilla.cluster.registry-poll-interval",
      "flotilla.http.discard-pause",
      "flotilla.http.max-discarded-size",
      "flotilla.http.stop-timeout",
      "flotilla.kv.client.directory-refresh",
      "flotilla.mapreduce.backup.factor",
      "flotilla.mapreduce.bad-record-attempts",
      "flotilla.mapreduce.child.idle-timeout",
      "flotilla.mapreduce.child.log-size",
      "flotilla.mapreduce.child.logs",
      "flotilla.mapreduce.child.start-timeout",
      "flotilla.mapreduce.max-bad-records",
      "flotilla.mapreduce.remembered-jobs",
      "flotilla.mapreduce.shuffle.attempts",
      "flotilla.mapreduce.shuffle.buffer",
      "flotilla.mapreduce.shuffle.parallel-fetches",
      "flotilla.mapreduce.shuffle.retry-backoff.max",
      "flotilla.mapreduce.shuffle.retry-backoff.min",
      "flotilla.mapreduce.shuffle.timeout",
      "flotilla.persistence.block-cache-size",
      "flotilla.persistence.max-group-size",
      "flotilla.raft.max-in-flight-appends",
      "flotilla.raft.max-waiting-reads",
      "flotilla.raft.max-write-size",
      "flotilla.raft.retain-entries",
      "flotilla.raft.retain-size",
      "flotilla.raft.thrifty-delay",
      "flotilla.raft.thrifty-entries");

  /** All keys in this block are old. */
  private static final String HTTP_LIBRARY = "flotilla.http.pekko";
  /** The successors in {@code flotilla.http} of the keys in the library's block {@code http}, or in its {@code http.server}. */
  private static final Map<String, String> HTTP_KEYS = Map.of(
      "idle-timeout", "idle-timeout",
      "backlog", "backlog",
      "server-header", "server-header",
      "socket-options.so-send-buffer-size", "send-buffer-size",
      "socket-options.so-receive-buffer-size", "receive-buffer-size",
      "parsing.max-uri-length", "max-target-size",
      "parsing.max-header-count", "max-headers",
      "parsing.max-header-name-length", "max-header-name-size",
      "parsing.max-header-value-length", "max-header-value-size");
  /** The library's words for no limit, and for the kernel's choice. */
  private static final Set<String> HTTP_ZEROS = Set.of("infinite", "undefined");

  /** One process may read the same keys for several nodes or clients. */
  private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();

  private OldKeys() {}

  /**
   * Returns the configuration with current keys in place of old ones. Logs one warning if there were any.
   *
   * @throws IllegalArgumentException if an old key has an invalid value, or one that cannot be honoured
   */
  public static Config translate(Config given) {
    return translate(given, warning -> {
      if (LOGGED.add(warning)) {
        LoggerFactory.getLogger(OldKeys.class).warn(warning);
      }
    });
  }

  /** Like {@link #translate(Config)}, but passes the warning to a consumer. */
  public static Config translate(Config given, Consumer<String> warn) {
    Config defaults = ConfigFactory.defaultReference();
    Config resolved = given.withFallback(defaults).resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true));
    List<String> oldKeys = Stream.concat(KEYS.stream().filter(resolved::hasPath), keysOfHttpLibrary(resolved)).sorted().toList();
    if (oldKeys.isEmpty()) {
      return given;
    }
    SettingsReader values = SettingsReader.of(resolved);
    Config translated = given;
    List<String> ignored = new ArrayList<>();
    List<String> replaced = new ArrayList<>();
    for (String key : oldKeys) {
      translated = translated.withoutPath(key);
      Map<String, Object> replacement = KEYS.contains(key) ? replacement(key, values, defaults) : httpReplacement(key, resolved, defaults);
      if (replacement.isEmpty()) {
        ignored.add(key);
      }
      for (Map.Entry<String, Object> setting : replacement.entrySet()) {
        translated = translated.withValue(setting.getKey(), ConfigValueFactory.fromAnyRef(setting.getValue()));
        replaced.add("%s by %s = %s".formatted(key, setting.getKey(), setting.getValue()));
      }
    }
    warn.accept("The configuration has settings of an earlier release (see CHANGELOG.md)."
        + sentence("Replaced", replaced) + sentence("Ignored", ignored));
    return translated;
  }

  private static Stream<String> keysOfHttpLibrary(Config config) {
    return config.withOnlyPath(HTTP_LIBRARY).entrySet().stream().map(Map.Entry::getKey);
  }

  /** A successor that the operator has changed keeps its value. */
  private static Map<String, Object> httpReplacement(String key, Config resolved, Config defaults) {
    String name = HTTP_KEYS.get(key.replaceFirst(HTTP_LIBRARY + "\\.http\\.(server\\.)?", ""));
    String successor = "flotilla.http." + name;
    if (name == null || !defaults.hasPath(successor) || !resolved.getValue(successor).equals(defaults.getValue(successor))) {
      return Map.of();
    }
    String value = SettingsReader.of(resolved).anyText(key);
    return Map.of(successor, HTTP_ZEROS.contains(value) ? "0" : value);
  }

  /** The current setting with the effect of an old one. Empty if there is none, or none is needed. */
  private static Map<String, Object> replacement(String key, SettingsReader values, Config defaults) {
    return switch (key) {
      case MAX_SESSIONS -> {
        // The limit never gets lower, because a session that is forgotten early lets a retry be applied twice.
        long bytes = values.integer(key, 100, 1_000_000) * BYTES_PER_SESSION;
        yield bytes > bytes(values, MAX_SESSION_SIZE) ? Map.of(MAX_SESSION_SIZE, bytes) : Map.of();
      }
      case SNAPSHOT_CHUNK_SIZE -> bytes(values, CATCH_UP_SIZE) == defaults.getBytes(CATCH_UP_SIZE)
          ? Map.of(CATCH_UP_SIZE, values.size(key, 1 << 10, 1 << 20))
          : Map.of();
      case BACKUP_ENABLED -> values.isOn(key) ? Map.of() : Map.of("flotilla.mapreduce.backup.after", "1 d");
      case JOURNAL_PLUGIN -> requireOwnPlugin(key, values.anyText(key), "flotilla.persistence.journal");
      case SNAPSHOT_PLUGIN -> requireOwnPlugin(key, values.anyText(key), "flotilla.persistence.snapshot-store");
      default -> Map.of();
    };
  }

  /** Otherwise the node would ignore the data in the other plugin, and store new data where the operator did not want it. */
  private static Map<String, Object> requireOwnPlugin(String key, String plugin, String own) {
    if (!plugin.isEmpty() && !plugin.equals(own)) {
      throw new IllegalArgumentException(
          "%s = %s: must be empty or %s, because replicas no longer work with other plugins".formatted(key, plugin, own));
    }
    return Map.of();
  }

  private static long bytes(SettingsReader values, String key) {
    return values.size(key, 0, Long.MAX_VALUE);
  }

  private static String sentence(String verb, List<String> items) {
    return items.isEmpty() ? "" : " %s: %s.".formatted(verb, String.join(", ", items));
  }
}
