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
    if (colon < 0 && families.size() == 1) {
      return checked(place, families.getFirst() + ":" + name);
    }
    throw new BadFileException(place, "the column %s must begin with one of the families %s and a colon, or --family must name one"
        .formatted(Fields.quoted(name), String.join(", ", families)));
  }

  private static String checked(String place, String column) throws BadFileException {
    try {
      return TableNames.checkColumn(column);
    } catch (IllegalArgumentException invalid) {
      throw new BadFileException(place, invalid.getMessage());
    }
  }
}
