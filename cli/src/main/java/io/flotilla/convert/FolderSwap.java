package io.flotilla.convert;

import io.flotilla.os.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Replaces the folders of all nodes, or of none. The new folders are written beside the old ones. Then all old folders
 * are moved aside, and only then the new ones are moved in. So an old and a new majority can never both run.
 *
 * <p>The swap takes effect when the first new folder is in place. After a crash, {@link #settle} finishes a swap that
 * has taken effect, and undoes any other.
 */
final class FolderSwap {
  /** A file in each new folder, with the id of its swap. It proves that a staged folder may be deleted. */
  static final String MARKER = "CONVERSION";

  private final List<NodeFolder> folders;
  private final String id = UUID.randomUUID().toString();

  FolderSwap(List<NodeFolder> folders) {
    this.folders = folders;
  }

  /** Creates the empty folder that will replace this one, with the same permissions. */
  Path stage(NodeFolder folder) throws IOException {
    Path staged = Files.createDirectory(folder.staged(),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    if (Files.exists(folder.path())) {
      Files.setPosixFilePermissions(staged, Files.getPosixFilePermissions(folder.path()));
    }
    // Written in place: after a crash, a temporary file without the marker would look like another program's file.
    DurableFiles.sync(Files.writeString(staged.resolve(MARKER), id));
    return staged;
  }

  /** Makes the swap take effect. All folders must be staged, and {@link #settle} must follow. */
  void commit() throws IOException {
    for (NodeFolder folder : folders) {
      DurableFiles.sync(folder.staged());
      DurableFiles.sync(folder.staged().getParent());
    }
    for (NodeFolder folder : folders) {
      if (Files.exists(folder.path())) {
        DurableFiles.rename(folder.path(), folder.kept());
      }
    }
    DurableFiles.rename(folders.getFirst().staged(), folders.getFirst().path());
  }

  /** Leaves no staged folder, whichever swap created it. Returns whether one of them was moved into place. */
  boolean settle() throws IOException {
    List<String> inEffect = new ArrayList<>();
    for (NodeFolder folder : folders) {
      if (Files.exists(folder.path().resolve(MARKER))) {
        inEffect.add(swapOf(folder.path()));
      }
    }
    boolean hasMoved = false;
    for (NodeFolder folder : folders.stream().filter(folder -> Files.exists(folder.staged())).toList()) {
      if (Files.exists(folder.staged().resolve(MARKER)) && inEffect.contains(swapOf(folder.staged()))) {
        finish(folder);
        hasMoved = true;
      } else {
        undo(folder);
      }
    }
    return hasMoved;
  }

  private static void finish(NodeFolder folder) throws IOException {
    requireFree(folder);
    DurableFiles.rename(folder.staged(), folder.path());
  }

  private static void undo(NodeFolder folder) throws IOException {
    Path marker = folder.staged().resolve(MARKER);
    List<Path> content = contentOf(folder.staged());
    if (!content.isEmpty() && !content.contains(marker)) {
      throw new IOException("%s is in the way, and no conversion has created it. Move it away".formatted(folder.staged()));
    }
    if (Files.exists(folder.kept())) {
      requireFree(folder);
      DurableFiles.rename(folder.kept(), folder.path());
    }
    for (Path file : content) {
      if (!file.equals(marker)) {
        Files.delete(file);
      }
    }
    DurableFiles.sync(folder.staged());
    Files.deleteIfExists(marker);
    Files.delete(folder.staged());
  }

  /** A node that is started in the middle of a swap finds no folder, and creates one. */
  private static void requireFree(NodeFolder folder) throws IOException {
    if (Files.exists(folder.path(), LinkOption.NOFOLLOW_LINKS)) {
      throw new IOException("%s was created after a conversion was interrupted. Stop its node and move it away"
          .formatted(folder.path()));
    }
  }

  /** Everything in a folder, each folder after its own content. */
  private static List<Path> contentOf(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.skip(1).sorted(Comparator.reverseOrder()).toList();
    }
  }

  private static String swapOf(Path folder) throws IOException {
    return Files.readString(folder.resolve(MARKER));
  }
}
