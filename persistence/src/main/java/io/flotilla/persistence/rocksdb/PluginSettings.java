package io.flotilla.persistence.rocksdb;

import com.typesafe.config.Config;
import io.flotilla.settings.SettingsReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The block of one journal or snapshot store. All plugins of an actor system share its database, so a block that names
 * another directory is refused. Otherwise two journals that seem separate would overwrite each other's events.
 *
 * <p>Opening that directory instead would hide data, because releases up to 1.2.0 have written it to the shared database.
 */
final class PluginSettings {
  private static final Logger LOG = LoggerFactory.getLogger(PluginSettings.class);
  private static final String SHARED = "flotilla.persistence";
  private static final String DIRECTORY = "directory";
  private static final String KEEP_SNAPSHOTS = "keep-snapshots";
  /** Not among the keys that identify a copy of the block, because copies from older releases lack them. */
  private static final List<String> NEWER_KEYS = List.of("blob-files", "segment-size", "direct-io");
  private static final List<String> DATABASE_KEYS =
      List.of("fsync", "memtable-size", "cache-size", "disk-reserve", "old-history-suffix");

  private final Config config;
  private final String pluginId;
  private final Optional<String> refusal;

  /** The system's configuration lacks {@code block} if a persistent actor brings its own. */
  PluginSettings(Config systemConfig, Config block, String pluginId) {
    this.config = block.atPath(pluginId).withFallback(systemConfig);
    this.pluginId = pluginId;
    this.refusal = pathOf(DIRECTORY).flatMap(this::refusalOf);
    DATABASE_KEYS.forEach(this::warnIfDifferent);
    NEWER_KEYS.forEach(this::warnIfDifferent);
  }

  /**
   * Call this at each request, so that a persistent actor fails at once, and with the reason. If the plugin did not start
   * at all, the actor would only see a timeout.
   */
  void throwIfRefused() {
    if (refusal.isPresent()) {
      throw new IllegalArgumentException(refusal.get());
    }
  }

  int keepSnapshots() {
    String path = pathOf(KEEP_SNAPSHOTS).orElse(SHARED + ".snapshot-store." + KEEP_SNAPSHOTS);
    return SettingsReader.of(config).integer(path, 0, Integer.MAX_VALUE);
  }

  /** Where the plugin sets this key: in its own block, or in a copy of the whole shared block around it. */
  private Optional<String> pathOf(String key) {
    if (config.hasPath(pluginId + "." + key)) {
      return Optional.of(pluginId + "." + key);
    }
    String around = pluginId.substring(0, pluginId.lastIndexOf('.') + 1);
    boolean isInCopy = DATABASE_KEYS.stream().allMatch(copied -> config.hasPath(around + copied));
    return isInCopy && config.hasPath(around + key) ? Optional.of(around + key) : Optional.empty();
  }

  private Optional<String> refusalOf(String path) {
    SettingsReader reader = SettingsReader.of(config);
    Path shared = PersistenceSettings.from(config).directory();
    if (reader.anyText(path).isBlank() || isSameFolder(reader.path(path), shared)) {
      return Optional.empty();
    }
    return Optional.of(("%s = %s: all journals and snapshot stores of an actor system share the database in %s, which "
        + "also has all that %s has stored so far. Remove this setting and use distinct persistence ids, or use "
        + "another actor system").formatted(path, reader.anyText(path), shared, pluginId));
  }

  private static boolean isSameFolder(Path one, Path other) {
    try {
      return Files.isSameFile(one.toAbsolutePath(), other);
    } catch (IOException _) { // The shared folder exists, so a missing one is another.
      return false;
    }
  }

  /** Not refused, because programs with such a setting have worked with earlier releases. */
  private void warnIfDifferent(String key) {
    String shared = SHARED + "." + key;
    pathOf(key).filter(path -> !config.getValue(path).equals(config.getValue(shared))).ifPresent(path ->
        LOG.warn("{} has no effect: all plugins of an actor system share one database, which uses {}", path, shared));
  }
}
