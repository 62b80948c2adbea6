package io.flotilla.text;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Escapes text for terminals, tables and logs. Otherwise a key or a file's name could move the cursor, retitle the window,
 * reverse the text after it, or forge a line. Backslashes stay, so the result is for reading, not for parsing.
 */
public final class Printable {
  private static final HexFormat HEX = HexFormat.of();
  private static final Pattern OUTER_SPACE = Pattern.compile("\\A\\p{Zs}|\\p{Zs}\\z");

  private Printable() {}

  /** For a cell or a part of a line. The result has no line feed and no tab. */
  public static String line(String text) {
    return escape(text, false);
  }

  /** The same for bytes. Those that are not UTF-8 are shown in hexadecimal. */
  public static String line(byte[] bytes) {
    return line(RawText.of(bytes));
  }

  /** Like {@link #line(String)}, for a name without quotes. It also escapes a space at either end, which would be invisible. */
  public static String name(String name) {
    return OUTER_SPACE.matcher(line(name)).replaceAll(space -> Matcher.quoteReplacement(escapeOf(space.group().charAt(0))));
  }

  /** For text that is already laid out: line feeds and tabs stay. A line of JSON keeps its meaning. */
  public static String lines(String text) {
    return escape(text, true);
  }

  private static String escape(String text, boolean keepsLayout) {
    StringBuilder shown = new StringBuilder(text.length());
    text.codePoints().forEach(codePoint -> {
      boolean isLayout = codePoint == '\n' || codePoint == '\t';
      if (isHarmless(codePoint) || (keepsLayout && isLayout)) {
        shown.appendCodePoint(codePoint);
      } else {
        shown.append(escapeOf(codePoint));
      }
    });
    return shown.toString();
  }

  private static boolean isHarmless(int codePoint) {
    boolean breaksOrReverses = (codePoint >= 0x2028 && codePoint <= 0x202E) || (codePoint >= 0x2066 && codePoint <= 0x2069);
    return !Character.isISOControl(codePoint) && !breaksOrReverses && Character.getType(codePoint) != Character.SURROGATE;
  }

  private static String escapeOf(int codePoint) {
    return switch (codePoint) {
      case '\n' -> "\\n";
      case '\r' -> "\\r";
      case '\t' -> "\\t";
      default -> RawText.isByte(codePoint)
          ? "\\x" + HEX.toHexDigits((byte) codePoint) : "\\u" + HEX.toHexDigits((char) codePoint);
    };
  }
}
