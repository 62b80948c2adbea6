package io.flotilla.client;

import io.flotilla.client.internal.JsonText;
import java.nio.charset.StandardCharsets;

/** A fact about a column that a {@link Mutation} depends on. Immutable. */
public final class ColumnCheck {
  private final String json;

  private ColumnCheck(JsonText json) {
    this.json = json.toString();
  }

  /** The column has no version. */
  public static ColumnCheck absent(String column) {
    return new ColumnCheck(of(column).with("absent", true));
  }

  /** The column has a version. */
  public static ColumnCheck present(String column) {
    return new ColumnCheck(of(column).with("absent", false));
  }

  /** The column's newest version has this value. */
  public static ColumnCheck value(String column, byte[] value) {
    return new ColumnCheck(of(column).with("value", value));
  }

  /** The column's newest version has this text in UTF-8. */
  public static ColumnCheck value(String column, String text) {
    return value(column, text.getBytes(StandardCharsets.UTF_8));
  }

  private static JsonText of(String column) {
    return new JsonText().with("column", Keys.checked(column));
  }

  String json() {
    return json;
  }
}
