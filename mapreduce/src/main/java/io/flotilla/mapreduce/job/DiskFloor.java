package io.flotilla.mapreduce.job;

import io.flotilla.codec.Since;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The space that tasks leave free on the disks of a node's data. Otherwise one job could stop all writes of the store. */
@Since(6)
public record DiskFloor(List<Disk> disks) {
  /** Tasks may fill each disk. */
  public static final DiskFloor NONE = new DiskFloor(List.of());

  /** The space to leave on the disk of this folder. */
  public record Disk(String folder, long freeBytes) {
    private boolean lacksRoom(Path file, long bytes) throws IOException {
      return new File(folder).getUsableSpace() - bytes < freeBytes
          && Files.getAttribute(file, "unix:dev").equals(Files.getAttribute(Path.of(folder), "unix:dev"));
    }
  }

  public DiskFloor {
    disks = List.copyOf(disks);
  }

  /** Call this before each write to a file. */
  public void throwUnlessRoom(Path file, long bytes) throws IOException {
    for (Disk disk : disks) {
      if (disk.lacksRoom(file, bytes)) {
        throw new TaskException(("no room for %s, because jobs leave %d MiB of this disk to the store; free some space, or put "
            + "flotilla.mapreduce.directory and the output on another disk").formatted(file, disk.freeBytes >> 20), false);
      }
    }
  }
}
