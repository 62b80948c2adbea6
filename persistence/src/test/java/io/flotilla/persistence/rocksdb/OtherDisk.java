package io.flotilla.persistence.rocksdb;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/** Creates a temporary folder in Linux's shared memory, which is another file system than that of the usual ones. */
final class OtherDisk implements TempDirFactory {
  private static final Path SHARED_MEMORY = Path.of("/dev/shm");

  @Override
  public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context) throws IOException {
    return Files.isWritable(SHARED_MEMORY) ? Files.createTempDirectory(SHARED_MEMORY, "junit-") : Files.createTempDirectory("junit-");
  }

  static void assumeApart(Path one, Path other) throws IOException {
    assumeFalse(Files.getFileStore(one).equals(Files.getFileStore(other)), "needs a second file system at " + SHARED_MEMORY);
  }
}
