package io.flotilla.cli.transfer;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Fields;
import io.flotilla.kv.row.TableNames;
import java.util.Optional;
import java.util.SortedSet;

/** Turns the names of a file into the columns of a table. {@code chosen} is the family for names that have none. */
record TableColumns(SortedSet<String> families, Optional<String> chosen) {
  String columnOf(String place, String name) throws BadFileException {
    int colon = name.indexOf(':');
    if (colon >= 0 && families.contains(name.substring(0, colon))) {
      return checked(place, name);
    }
    if (chosen.isPresent()) {
      return checked(place, chosen.get() + ":" + name);
    }
    if (!hasFamily(name) && families.size() == 1) {
      return checked(place, families.getFirst() + ":" + name);
    }
    throw new BadFileException(place, "the column %s must begin with one of the families %s and a colon, or --family must name one"
        .formatted(Fields.quoted(name), String.join(", ", families)));
  }

  /**
   * Whether the name begins like a column, as "page:title" does and "Start (hh:mm)" does not. If the table
   * lacks that family, the file is probably for another table.
   */
  static boolean hasFamily(String name) {
    int colon = name.indexOf(':');
    return colon >= 0 && TableNames.isName(name.substring(0, colon));
  }

  private static String checked(String place, String column) throws BadFileException {
    try {
      return TableNames.checkColumn(column);
    } catch (IllegalArgumentException invalid) {
      throw new BadFileException(place, invalid.getMessage());
    }
  }
}
