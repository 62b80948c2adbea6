package io.flotilla.cli.transfer;

import io.flotilla.backup.BadFileException;
import java.util.Locale;
import java.util.Optional;

/** Names the rows of one import, by a column or by their numbers. */
final class RowNames {
  private final Optional<String> column;
  private final boolean areNumbered;
  private final String prefix;
  private long last;

  RowNames(Optional<String> column, boolean areNumbered, String prefix) {
    this.column = column;
    this.areNumbered = areNumbered;
    this.prefix = prefix;
  }

  /** The column that the user has chosen. */
  Optional<String> column() {
    return column;
  }

  boolean areNumbered() {
    return areNumbered;
  }

  TableRow named(String place, String name) throws BadFileException {
    return TableRow.named(place, name.isEmpty() ? name : prefix + name); // A prefix must not hide a missing name.
  }

  /** The zeros keep the order of the file, because a table sorts its rows as text. */
  TableRow next(String place) throws BadFileException {
    return named(place, String.format(Locale.ROOT, "%08d", ++last));
  }
}
