package io.flotilla.cli.transfer;

import java.util.regex.Pattern;

/**
 * Keeps a cell text in a spreadsheet. One that could pass as a formula gets an apostrophe in front, and the import of
 * an export removes that again. A text that looks as if it had one gets another, so each text comes back unchanged.
 */
final class FormulaGuard {
  private static final Pattern RISKY = Pattern.compile("'*+ *+[=+\\-@\\t\\r\\n]");
  private static final Pattern NEGATIVE_NUMBER = Pattern.compile("-\\d+(?:[.,]\\d+)?(?:[eE][-+]?\\d+)?");

  private FormulaGuard() {}

  static String add(String text) {
    return RISKY.matcher(text).lookingAt() && !NEGATIVE_NUMBER.matcher(text).matches() ? "'" + text : text;
  }

  static String remove(String cell) {
    return cell.startsWith("'") && RISKY.matcher(cell).lookingAt() ? cell.substring(1) : cell;
  }
}
