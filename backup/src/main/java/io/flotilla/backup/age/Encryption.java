package io.flotilla.backup.age;

import io.flotilla.backup.BadFileException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** How the files of backups are encrypted, if they are. Thread-safe. */
public interface Encryption {
  Encryption NONE = new Encryption() {
    @Override
    public OutputStream writing(OutputStream target) {
      return target;
    }

    @Override
    public InputStream reading(InputStream source) {
      return source;
    }
  };

  /** The file is complete only when the result is closed, which also closes the target. */
  OutputStream writing(OutputStream target) throws IOException;

  /**
   * The plain bytes. This method and the result throw a {@link BadFileException} for a file that the key does not open, or
   * that was changed. The source is closed with the result, or if this method fails.
   */
  InputStream reading(InputStream source) throws IOException;

  default boolean isOn() {
    return !equals(NONE);
  }

  default byte[] plainBytesOf(byte[] file) throws IOException {
    try (InputStream plain = reading(new ByteArrayInputStream(file))) {
      return plain.readAllBytes();
    }
  }
}
