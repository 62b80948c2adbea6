package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.segment.SegmentFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The disks of the database and of the segments. Each of their folders may be a mount point, or a link to another disk. A disk is
 * given as the folder that takes its other files: the data folder if that is on the same disk.
 */
record StoreDisks(Path database, Path segments) {
  static StoreDisks of(Path dataFolder) throws IOException {
    Path database = firstOnDiskOf(RocksDatabase.folderIn(dataFolder), List.of(dataFolder));
    return new StoreDisks(database, firstOnDiskOf(SegmentFolder.folderIn(dataFolder), List.of(dataFolder, database)));
  }

  /** A folder that does not exist yet will be created in the first of the others. */
  private static Path firstOnDiskOf(Path folder, List<Path> others) throws IOException {
    for (Path other : others) {
      if (!Files.isDirectory(folder) || diskOf(folder).equals(diskOf(other))) {
        return other;
      }
    }
    return folder;
  }

  /** Two mounts of one device are different file stores, although they share their space. */
  private static Object diskOf(Path folder) throws IOException {
    boolean hasDevices = folder.getFileSystem().supportedFileAttributeViews().contains("unix");
    return hasDevices ? Files.getAttribute(folder, "unix:dev") : Files.getFileStore(folder);
  }
}
