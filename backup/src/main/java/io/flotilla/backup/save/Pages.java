package io.flotilla.backup.save;

import io.flotilla.backup.BackupWriter;
import io.flotilla.backup.order.PartSaver;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Turns a service's items into a page of the file. */
final class Pages {
  interface LineWriter<T> {
    void write(BackupWriter file, T item) throws IOException;
  }

  private Pages() {}

  /** A service sends no items only after its last page. */
  static <T> Optional<PartSaver.Page> of(List<T> items, LineWriter<T> lines) {
    return items.isEmpty() ? Optional.empty() : Optional.of(file -> {
      for (T item : items) {
        lines.write(file, item);
      }
    });
  }
}
