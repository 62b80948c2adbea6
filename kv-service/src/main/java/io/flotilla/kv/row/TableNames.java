package io.flotilla.kv.row;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** The rules for names and timestamps. Each check returns its argument, or throws an {@link IllegalArgumentException}. */
public final class TableNames {
  /** The end of a range of timestamps that contains all of them. */
  static final long NO_END = TableLimits.MAX_TIMESTAMP + 1;
  private static final Pattern NAME = Pattern.compile("[a-z0-9_-]{1,64}");
  private static final int MAX_QUOTED_CHARS = 80;

  private TableNames() {}

  /** Whether the text can be the name of a table or of a family. */
  public static boolean isName(String text) {
    return NAME.matcher(text).matches();
  }

  public static String checkTable(String table) {
    return checkName("a table", table);
  }

  public static String checkFamily(String family) {
    return checkName("a family", family);
  }

  private static String checkName(String what, String name) {
    require(isName(name), "the name of %s must be 1 to 64 of a-z, 0-9, _ and -, not '%s'", what, shortened(name));
    return name;
  }

  public static String checkRow(String row) {
    require(!row.isEmpty(), "a row must not be empty");
    return checkRowBound(row);
  }

  /** The prefix, start or end of a scan, which may be empty. */
  public static String checkRowBound(String row) {
    checkText("a row", row, TableLimits.MAX_ROW_BYTES);
    require(row.indexOf(0) < 0 && row.indexOf(1) < 0, "a row must not contain U+0000 or U+0001");
    return row;
  }

  public static String checkColumn(String column) {
    int colon = column.indexOf(':');
    require(colon >= 0, "a column must be FAMILY:QUALIFIER, not '%s'", shortened(column));
    checkFamily(column.substring(0, colon));
    checkText("a qualifier", column.substring(colon + 1), TableLimits.MAX_QUALIFIER_BYTES);
    return column;
  }

  /** The family of a valid column. */
  public static String familyOf(String column) {
    return column.substring(0, column.indexOf(':'));
  }

  static void checkTimestamp(long micros) {
    require(micros >= 0 && micros <= TableLimits.MAX_TIMESTAMP, "a timestamp must be from 0 to 2^53, not %d", micros);
  }

  static void checkTimes(long from, long to) {
    checkTimestamp(from);
    if (to != NO_END) {
      checkTimestamp(to);
    }
    require(from <= to, "from = %d: must be at most to = %d", from, to);
  }

  private static void checkText(String what, String text, int maxBytes) {
    byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
    require(utf8.length <= maxBytes, "%s must have at most %d bytes of UTF-8, not %d", what, maxBytes, utf8.length);
    // An unpaired surrogate becomes a question mark, so two names would share a key.
    require(new String(utf8, StandardCharsets.UTF_8).equals(text), "%s must be valid Unicode", what);
  }

  private static String shortened(String text) {
    return text.length() <= MAX_QUOTED_CHARS ? text : text.substring(0, MAX_QUOTED_CHARS) + "...";
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation's library is not on the class path.
  static void require(boolean holds, String rule, Object... values) {
    if (!holds) {
      throw new IllegalArgumentException(rule.formatted(values));
    }
  }
}
