package io.flotilla.backup.repository;

import io.flotilla.backup.age.Encryption;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;

/** The files of a repository. A name is a path with slashes. Each file appears whole or not at all. Thread-safe. */
public interface Storage extends Closeable {
  /** The folder of files that are being written, if the storage keeps them itself. */
  String DRAFTS = "drafts/";

  /** {@code modified} is by the storage's own clock. */
  record Item(String name, long sizeBytes, Instant modified) {}

  /** The files and folders in a folder, whose name is empty or ends with a slash. Empty if there is no such folder. */
  List<Item> list(String folder) throws IOException;

  /**
   * Returns fewer bytes only at the file's end. Throws a {@link NoSuchFileException} for a missing file, and a
   * {@link DamagedException} for bytes that cannot be decrypted.
   */
  byte[] read(String name, long from, int length) throws IOException;

  /** The file on this machine's disk. */
  LocalFile fetch(String name) throws IOException;

  /** An empty file on this machine's disk, for {@link #store} or for other work. */
  LocalFile newDraft() throws IOException;

  /** Gives a draft its name, durably. The draft must still be closed. */
  void store(LocalFile draft, String name) throws IOException;

  /**
   * Makes existing files durable. A killed command, or a program that has copied the repository, may have left them only in
   * a cache. A store that shows only durable files has nothing to do.
   */
  default void sync(Collection<String> names) throws IOException {}

  /** A missing file is no error. */
  void delete(String name) throws IOException;

  default void write(String name, byte[] bytes) throws IOException {
    try (LocalFile draft = newDraft()) {
      try (OutputStream out = draft.write()) {
        out.write(bytes);
      }
      store(draft, name);
    }
  }

  /** The files as they are stored. */
  default Storage underlying() {
    return this;
  }

  default Encryption encryption() {
    return Encryption.NONE;
  }

  /** The place, for users. */
  @Override
  String toString();
}
