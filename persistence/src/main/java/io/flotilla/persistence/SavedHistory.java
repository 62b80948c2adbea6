package io.flotilla.persistence;

import java.util.Optional;
import java.util.function.Consumer;

/**
 * What a stopped persistent actor would recover from. Both methods may be called again. They throw a
 * {@link CorruptedDataException} if they find damage, and an {@link java.io.UncheckedIOException} if the disk fails.
 */
public interface SavedHistory {
  /** The latest snapshot. Its content is a {@link StoredContent}. */
  Optional<StreamedSnapshot> snapshot();

  /** Passes on the events after that snapshot, in order. */
  void forEachEvent(Consumer<Object> events);
}
