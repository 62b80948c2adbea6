package io.flotilla.mapreduce.job;

import io.flotilla.codec.Since;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The space that tasks leave free on the disk of a node's data folder. Otherwise one job could stop all writes of the store. */
@Since(6)
public record DiskFloor(String dataFolder, long freeBytes) {
  /** Tasks may fill the disk. */
  public static final DiskFloor NONE = new DiskFloor("", 0);

  /** Call this before each write to a file. */
  public void throwUnlessRoom(Path file, long bytes) throws IOException {
    if (freeBytes > 0 && new File(dataFolder).getUsableSpace() - bytes < freeBytes && sharesDisk(file)) {
      throw new TaskException(("no room for %s, because jobs leave %d MiB of this disk to the store; free some space, or put "
          + "flotilla.mapreduce.directory and the output on another disk").formatted(file, freeBytes >> 20), false);
    }
  }

  private boolean sharesDisk(Path file) throws IOException {
    return Files.getAttribute(file, "unix:dev").equals(Files.getAttribute(Path.of(dataFolder), "unix:dev"));
  }
}
