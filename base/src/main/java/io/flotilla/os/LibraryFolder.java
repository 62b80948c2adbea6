package io.flotilla.os;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A new folder into which a native library can be unpacked from its jar. Hardened machines mount the folder of temporary
 * files with {@code noexec}, and then no library can be loaded from it. A loaded library no longer needs its file.
 */
public record LibraryFolder(Path path) implements AutoCloseable {
  /** RocksDB's own name for this choice. */
  public static final String VARIABLE = "ROCKSDB_SHAREDLIB_DIR";

  /**
   * Creates the folder in {@value #VARIABLE}, if that is set. Otherwise uses the first that allows programs: the folder of
   * temporary files, {@code fallback}, or the home folder.
   */
  public static LibraryFolder create(Path fallback) throws IOException {
    String chosen = System.getenv().getOrDefault(VARIABLE, "");
    List<Path> parents = !chosen.isEmpty() ? List.of(Path.of(chosen))
        : List.of(Path.of(System.getProperty("java.io.tmpdir")), fallback, Path.of(System.getProperty("user.home")));
    return parents.stream().flatMap(parent -> tryIn(parent).stream()).findFirst().orElseThrow(() -> new IOException(
        "no native library can be loaded from %s; set %s to a writable folder that is not mounted noexec"
            .formatted(parents.stream().map(Path::toString).collect(Collectors.joining(" or ")), VARIABLE)));
  }

  private static Optional<LibraryFolder> tryIn(Path parent) {
    try {
      LibraryFolder folder = new LibraryFolder(Files.createTempDirectory(parent, "flotilla-library").toAbsolutePath());
      Path probe = Files.createFile(folder.path.resolve("probe"));
      if (probe.toFile().setExecutable(true) && Files.isExecutable(probe)) {
        return Optional.of(folder);
      }
      folder.close();
      return Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** Deletes the folder. Otherwise each killed node would leave 15 MB behind. */
  @Override
  public void close() {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(path)) {
      for (Path file : files) {
        Files.delete(file);
      }
      Files.delete(path);
    } catch (IOException _) {
      // Some systems cannot delete the file of a loaded library. Its loader deletes it when the JVM exits normally.
    }
  }
}
