package io.flotilla.cli.transfer;

import java.util.Locale;

/** How a CSV file encloses a cell, and writes a quotation mark within it. */
enum Quotes {
  /** As in RFC 4180: twice. */
  DOUBLE,
  /** After a backslash, as Spark writes it. A backslash may be doubled. */
  BACKSLASH,
  /** No cell is enclosed, so each quotation mark is text. */
  NONE;

  /** Programs that write tabs or bars often enclose no cell, because these characters are rare in text. */
  static boolean areOptionalWith(char delimiter) {
    return delimiter != ',' && delimiter != ';';
  }

  String option() {
    return "--quotes " + name().toLowerCase(Locale.ROOT);
  }
}
