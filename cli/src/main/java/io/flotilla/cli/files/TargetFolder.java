package io.flotilla.cli.files;

import io.flotilla.os.DurableFiles;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** The folder into which objects are downloaded. Other users choose the keys, so no key may lead out of it. */
record TargetFolder(Path root) {
  /**
   * Returns the place for a key's part below the copied folder. Different keys get different paths.
   *
   * @throws FileSystemException the key is no plain relative path, or a folder on its way is a link
   */
  Path placeOf(String relative) throws FileSystemException {
    Path place = root;
    for (String name : relative.split("/", -1)) {
      if (Set.of("", ".", "..").contains(name) || name.contains("\0")) {
        throw new FileSystemException(relative, null, "'%s' cannot be the name of a file or folder".formatted(name));
      }
      if (!place.equals(root) && Files.isSymbolicLink(place)) {
        throw new FileSystemException(relative, null, place + " is a link, which may lead out of the target folder");
      }
      place = place.resolve(name);
    }
    return place;
  }

  static void create(Path folder) throws IOException {
    try {
      DurableFiles.createFolders(folder);
    } catch (FileAlreadyExistsException file) {
      throw new FileSystemException(file.getFile(), null, "it is a file, and must be a folder");
    }
  }
}
