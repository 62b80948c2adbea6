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
   * @throws UncheckedIOException no folder can be used, or the system lacks a library that RocksDB needs
   */
  static synchronized void load(Path fallback) {
    if (loaded) {
      return;
    }
    try (LibraryFolder folder = LibraryFolder.create(fallback)) {
      NativeLibraryLoader.getInstance().loadLibrary(folder.path().toString());
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot load RocksDB: " + e.getMessage(), e);
    } catch (UnsatisfiedLinkError e) {
      // Pekko would end the whole JVM for this error, even that of an application with an embedded node.
      String reason = reasonOf(e);
      throw new UncheckedIOException("Cannot load RocksDB: " + reason, new IOException(reason));
    }
    RocksDB.loadLibrary();   // sees that it is already loaded
    loaded = true;
  }

  private static String reasonOf(UnsatisfiedLinkError error) {
    String message = String.valueOf(error.getMessage());
    if (message.contains("libstdc++") || message.contains("libgcc_s")) {
      return "it needs the C++ library. Run 'apk add libstdc++', 'apt install libstdc++6' or 'dnf install libstdc++' (%s)"
          .formatted(message);
    }
    return message;
  }
}
