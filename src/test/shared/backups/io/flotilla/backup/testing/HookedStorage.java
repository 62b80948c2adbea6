package io.flotilla.backup.testing;

import io.flotilla.backup.repository.FolderStorage;
import io.flotilla.backup.repository.LocalFile;
import io.flotilla.backup.repository.Storage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.List;

/** A folder that calls a test before each change, and after it has stored a file. It only reports what it should sync. */
public record HookedStorage(FolderStorage real, Hook before, Hook afterStore, Hook onSync) implements Storage {
  /** Gets the name of the file. */
  public interface Hook {
    void run(String name) throws IOException, InterruptedException;
  }

  public HookedStorage(FolderStorage real, Hook before) {
    this(real, before, _ -> { });
  }

  public HookedStorage(FolderStorage real, Hook before, Hook afterStore) {
    this(real, before, afterStore, _ -> { });
  }

  @Override
  public List<Item> list(String name) throws IOException {
    return real.list(name);
  }

  @Override
  public byte[] read(String name, long from, int length) throws IOException {
    return real.read(name, from, length);
  }

  @Override
  public LocalFile fetch(String name) throws IOException {
    return real.fetch(name);
  }

  @Override
  public LocalFile newDraft() throws IOException {
    return real.newDraft();
  }

  @Override
  public void store(LocalFile draft, String name) throws IOException {
    call(before, name);
    Path target = real.root().resolve(name);
    Files.createDirectories(target.getParent());
    Files.move(draft.path(), target, StandardCopyOption.REPLACE_EXISTING);
    call(afterStore, name);
  }

  @Override
  public void sync(Collection<String> names) throws IOException {
    for (String name : names) {
      call(onSync, name);
    }
  }

  @Override
  public void delete(String name) throws IOException {
    call(before, name);
    Files.deleteIfExists(real.root().resolve(name));
  }

  private static void call(Hook hook, String name) throws IOException {
    try {
      hook.run(name);
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  @Override
  public void close() {}
}
