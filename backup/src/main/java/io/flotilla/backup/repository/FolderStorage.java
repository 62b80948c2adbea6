package io.flotilla.backup.repository;

import io.flotilla.os.DurableFiles;
import io.flotilla.text.Printable;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A repository in a folder. Only its owner may read the files. */
public record FolderStorage(Path root) implements Storage {
  @Override
  public List<Item> list(String folder) throws IOException {
    List<Item> items = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(root.resolve(folder))) {
      for (Path file : files) {
        itemOf(folder, file).ifPresent(items::add);
      }
    } catch (NoSuchFileException _) {
      return List.of();
    }
    return List.copyOf(items);
  }

  /** Empty if another command has just deleted the file. */
  private static Optional<Item> itemOf(String folder, Path file) throws IOException {
    try {
      BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
      return Optional.of(new Item(folder + file.getFileName() + (found.isDirectory() ? "/" : ""), found.size(),
          found.lastModifiedTime().toInstant()));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  @Override
  public byte[] read(String name, long from, int length) throws IOException {
    try (FileChannel file = FileChannel.open(root.resolve(name))) {
      ByteBuffer bytes = ByteBuffer.allocate(Math.clamp(file.size() - from, 0, length));
      while (bytes.hasRemaining() && file.read(bytes, from + bytes.position()) >= 0) {
        // The next call reads the rest.
      }
      return bytes.hasRemaining() ? Arrays.copyOf(bytes.array(), bytes.position()) : bytes.array();
    }
  }

  @Override
  public LocalFile fetch(String name) throws IOException {
    Path file = root.resolve(name);
    if (!Files.exists(file)) {
      throw new NoSuchFileException(file.toString());
    }
    return new LocalFile(file, false);
  }

  @Override
  public LocalFile newDraft() throws IOException {
    return LocalFile.createIn(createFolder(root.resolve(DRAFTS)));
  }

  @Override
  public void store(LocalFile draft, String name) throws IOException {
    DurableFiles.sync(draft.path());
    Path target = root.resolve(name);
    createFolder(target.getParent());
    DurableFiles.rename(draft.path(), target);
  }

  @Override
  public void sync(Collection<String> names) throws IOException {
    Set<Path> folders = new HashSet<>(Set.of(root));
    for (String name : names) {
      DurableFiles.sync(root.resolve(name));
      folders.add(root.resolve(name).getParent());
    }
    for (Path folder : folders) {
      DurableFiles.sync(folder);
    }
  }

  @Override
  public void delete(String name) throws IOException {
    Path file = root.resolve(name);
    if (Files.deleteIfExists(file)) {
      DurableFiles.syncName(file); // Otherwise a power cut could bring back a manifest whose packs are gone.
    }
  }

  /** It creates only the repository's own folder and those within. A missing parent may be a disk that is not mounted. */
  private Path createFolder(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      Path parent = folder.equals(root) ? root.toAbsolutePath().getParent() : createFolder(root);
      if (!Files.isDirectory(parent)) {
        throw new CommandFailedException("cannot create %s: there is no folder %s".formatted(root, parent));
      }
      DurableFiles.createFolders(folder);
    }
    return folder;
  }

  @Override
  public void close() {}

  @Override
  public String toString() {
    return Printable.line(root.toString());
  }
}
