package io.flotilla.os;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Changes of files and folders that survive a power cut once the method has returned. Without a sync, a file system may
 * store a new name before the content, and the file is then empty.
 *
 * <p>The methods ignore interrupts, so Ctrl-C does not leave a change half done.
 */
public final class DurableFiles {
  private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");

  /** Some network file systems have no sync for folders. Java reports EINVAL and ENOTSUP only by their texts. */
  private static final Set<String> NO_FOLDER_SYNC = Set.of("Invalid argument", "Operation not supported");

  private DurableFiles() {}

  /** Creates or replaces a small file. A reader finds the old content or the new one. A replaced file keeps its mode. */
  public static void write(Path file, byte[] content) throws IOException {
    write(file, content, Files.exists(file) ? Optional.of(Files.getPosixFilePermissions(file)) : Optional.empty());
  }

  /** Like {@link #write}, but only the owner can ever read the content. */
  public static void writeSecret(Path file, byte[] content) throws IOException {
    write(file, content, Optional.of(OWNER_ONLY));
  }

  private static void write(Path file, byte[] content, Optional<Set<PosixFilePermission>> mode) throws IOException {
    Path partial = file.resolveSibling(".flotilla-" + UUID.randomUUID() + ".partial");
    try {
      Path created = mode.isPresent()
          ? Files.createFile(partial, PosixFilePermissions.asFileAttribute(OWNER_ONLY))
          : Files.createFile(partial);
      try (FileOutputStream out = new FileOutputStream(created.toFile())) {
        out.write(content);
        if (mode.isPresent()) {
          Files.setPosixFilePermissions(partial, mode.get());
        }
        out.getFD().sync();
      }
      rename(partial, file);
    } finally {
      Files.deleteIfExists(partial);
    }
  }

  /** Renames a file or folder atomically, and replaces a file that has the new name. The content must be synced first. */
  public static void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    syncName(to);
  }

  /** Creates a folder and its missing parents. */
  public static void createFolders(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      createFolders(folder.toAbsolutePath().getParent());
      Files.createDirectories(folder);
      syncName(folder);
    }
  }

  /** Syncs the content of a file, or the names in a folder. */
  public static void sync(Path fileOrFolder) throws IOException {
    // Unlike a plain channel, this one is not closed by an interrupt.
    try (AsynchronousFileChannel channel = AsynchronousFileChannel.open(fileOrFolder, StandardOpenOption.READ)) {
      channel.force(true);
    } catch (IOException failure) {
      if (!Files.isDirectory(fileOrFolder) || !NO_FOLDER_SYNC.contains(String.valueOf(failure.getMessage()))) {
        throw failure;
      }
    }
  }

  /** Syncs the folder that has this new name, unless the user may not list it or its file system cannot sync folders. */
  public static void syncName(Path fileOrFolder) throws IOException {
    try {
      sync(fileOrFolder.toAbsolutePath().getParent());
    } catch (IOException failure) {
      // Java reports EINVAL only by its text.
      if (!(failure instanceof AccessDeniedException) && !"Invalid argument".equals(failure.getMessage())) {
        throw failure;
      }
    }
  }
}
