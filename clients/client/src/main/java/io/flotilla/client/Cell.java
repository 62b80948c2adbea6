package io.flotilla.client;

import io.flotilla.client.internal.JsonObject;
import io.flotilla.client.internal.Text;
import java.nio.charset.StandardCharsets;

/** One version of a column in a {@link Row}. Immutable. */
public final class Cell {
  private final String column;
  private final long timestamp;
  private final byte[] value;

  Cell(JsonObject json) {
    this.column = json.string("column");
    this.timestamp = json.number("timestamp");
    this.value = json.bytes("value");
  }

  /** The column, as {@code FAMILY:QUALIFIER}. */
  public String column() {
    return column;
  }

  /** Microseconds since 1970, unless the writer has chosen its own timestamps. */
  public long timestamp() {
    return timestamp;
  }

  /** A copy of the value. */
  public byte[] value() {
    return value.clone();
  }

  /** The value as UTF-8 text. */
  public String text() {
    return new String(value, StandardCharsets.UTF_8);
  }

  /** Leaves out the value, which may be large or secret. */
  @Override
  public String toString() {
    return "Cell[" + Text.printable(column) + " at " + timestamp + ", " + value.length + " bytes]";
  }
}
