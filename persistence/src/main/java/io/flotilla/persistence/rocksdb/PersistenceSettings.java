package io.flotilla.persistence.rocksdb;

import com.typesafe.config.Config;
import io.flotilla.codec.Level;
import io.flotilla.settings.SettingsReader;
import java.nio.file.Path;

/**
 * The block {@code flotilla.persistence}, read once at start.
 *
 * @param directory the node's data folder
 * @param fsync whether a write is acknowledged only once it is on disk
 * @param memtableBytes size of one write buffer
 * @param diskReserveBytes disk space to reserve; 0: none
 */
public record PersistenceSettings(Path directory, boolean fsync, long memtableBytes, long diskReserveBytes) {
  private static final String AREA = "flotilla.persistence";
  private static final long MIN_MEMTABLE_BYTES = 1 << 20;
  /** A start reads and replays logs of about twice this size. */
  private static final long MAX_MEMTABLE_BYTES = 2L << 30;
  private static final long MIN_CACHE_BYTES = 1 << 20;
  private static final int CACHE_HEAP_SHARE = 16;
  private static final long MIN_AUTO_CACHE_BYTES = 64 << 20;
  /** Enough for the indexes and filters of some 100 GB. The page cache holds the records. */
  private static final long MAX_AUTO_CACHE_BYTES = 1 << 30;
  private static final long MIN_SEGMENT_BYTES = 64 << 10;
  /** A start holds one segment in the heap. */
  private static final long MAX_SEGMENT_BYTES = 32 << 20;

  /** The setting {@code blob-files}. */
  enum BlobUse {
    AUTO, ON, OFF;

    boolean isOnAt(int folderLevel) {
      return this == ON || (this == AUTO && folderLevel >= Level.FLOOR);
    }
  }

  private enum Fsync {
    ALWAYS, NEVER
  }

  /**
   * Reads and checks the settings.
   *
   * @throws IllegalArgumentException a value is invalid. The message gives the key, the value and the rule
   */
  public static PersistenceSettings from(Config systemConfig) {
    SettingsReader reader = SettingsReader.ofBlock(systemConfig, AREA);
    long _ = cacheBytes(systemConfig);
    BlobUse _ = blobUse(systemConfig);
    int _ = segmentBytes(systemConfig);
    boolean _ = wantsDirectIo(systemConfig);
    return new PersistenceSettings(
        directory(reader),
        reader.choice("fsync", Fsync.class) == Fsync.ALWAYS,
        reader.size("memtable-size", MIN_MEMTABLE_BYTES, MAX_MEMTABLE_BYTES),
        reader.size("disk-reserve", 0, Long.MAX_VALUE));
  }

  /** The size of the cache for records on disk. */
  static long cacheBytes(Config systemConfig) {
    SettingsReader reader = SettingsReader.ofBlock(systemConfig, AREA);
    return reader.isAuto("cache-size") ? Math.clamp(Runtime.getRuntime().maxMemory() / CACHE_HEAP_SHARE, MIN_AUTO_CACHE_BYTES, MAX_AUTO_CACHE_BYTES)
        : reader.size("cache-size", MIN_CACHE_BYTES, Long.MAX_VALUE);
  }

  static BlobUse blobUse(Config systemConfig) {
    return SettingsReader.ofBlock(systemConfig, AREA).choice("blob-files", BlobUse.class);
  }

  static int segmentBytes(Config systemConfig) {
    return (int) SettingsReader.ofBlock(systemConfig, AREA).size("segment-size", MIN_SEGMENT_BYTES, MAX_SEGMENT_BYTES);
  }

  static boolean wantsDirectIo(Config systemConfig) {
    return SettingsReader.ofBlock(systemConfig, AREA).isOn("direct-io");
  }

  private static Path directory(SettingsReader reader) {
    String directory = reader.anyText("directory");
    if (directory.isBlank()) {
      throw new IllegalArgumentException(AREA + ".directory is not set: it must name the folder for the node's data");
    }
    return reader.path("directory").toAbsolutePath();
  }
}
