package io.flotilla.soak.report;

import java.util.Locale;

/** Builds HTML or SVG. Arguments that are strings are escaped, so a key or an error message stays text. */
final class Markup {
  private final StringBuilder text = new StringBuilder();

  Markup add(String format, Object... arguments) {
    Object[] escaped = arguments.clone();
    for (int index = 0; index < escaped.length; index++) {
      if (escaped[index] instanceof String plain) {
        escaped[index] = plain.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;");
      }
    }
    text.append(String.format(Locale.ROOT, format, escaped)).append('\n');
    return this;
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
