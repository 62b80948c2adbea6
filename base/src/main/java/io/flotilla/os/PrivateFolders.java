package io.flotilla.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;

/** Folders that only their owner can enter. Data folders have keys, values and tokens. */
public final class PrivateFolders {
  private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");

  private PrivateFolders() {}

  /** Creates the folder with the mode 0700, unless it exists. Missing parents get the usual mode. */
  public static Path create(Path folder) throws IOException {
    if (Files.isDirectory(folder) || !hasModes(folder)) {
      return Files.createDirectories(folder);
    }
    DurableFiles.createFolders(folder.toAbsolutePath().getParent());
    Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
    DurableFiles.syncName(folder); // Otherwise a power cut could take the folder, with all that was synced in it.
    return folder;
  }

  /** A warning if other users can enter or list the folder. */
  public static Optional<String> warningFor(Path folder) throws IOException {
    if (!hasModes(folder) || OWNER_ONLY.containsAll(Files.getPosixFilePermissions(folder))) {
      return Optional.empty();
    }
    return Optional.of("other users of this machine can read the data folder %s (%s); 'chmod 700' closes it"
        .formatted(folder, PosixFilePermissions.toString(Files.getPosixFilePermissions(folder))));
  }

  private static boolean hasModes(Path folder) {
    return folder.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
