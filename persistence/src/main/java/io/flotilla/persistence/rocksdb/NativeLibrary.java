package io.flotilla.persistence.rocksdb;

import io.flotilla.os.LibraryFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/** Loads RocksDB's native library, from a {@link LibraryFolder}. */
final class NativeLibrary {
  private static boolean loaded;

  private NativeLibrary() {}

  /**
   * Loads the library, unless it is already loaded.
   *
   * @param fallback is used if the folder of temporary files allows no programs
   * @throws UncheckedIOException no folder can be used
   */
  static synchronized void load(Path fallback) {
    if (loaded) {
      return;
    }
    try (LibraryFolder folder = LibraryFolder.create(fallback)) {
      NativeLibraryLoader.getInstance().loadLibrary(folder.path().toString());
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot load RocksDB: " + e.getMessage(), e);
    }
    RocksDB.loadLibrary();   // sees that it is already loaded
    loaded = true;
  }
}
