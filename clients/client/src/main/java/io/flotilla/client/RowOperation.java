package io.flotilla.client;

import io.flotilla.client.internal.JsonText;
import java.nio.charset.StandardCharsets;

/** One change of a row, as a part of a {@link Mutation}. A column is written {@code FAMILY:QUALIFIER}. Immutable. */
public final class RowOperation {
  enum Kind { SET, INCREMENT, DELETE }

  private final Kind kind;
  private final String json;

  private RowOperation(Kind kind, JsonText json) {
    this.kind = kind;
    this.json = json.toString();
  }

  /** Adds a version that is newer than all others of the column. */
  public static RowOperation set(String column, byte[] value) {
    return new RowOperation(Kind.SET, of("set", column).with("value", value));
  }

  /** Like {@link #set(String, byte[])}, with this text in UTF-8. */
  public static RowOperation set(String column, String text) {
    return set(column, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Adds or replaces the version with this timestamp: microseconds since 1970, from 0 to 2^53. */
  public static RowOperation set(String column, long timestamp, byte[] value) {
    return new RowOperation(Kind.SET, of("set", column).with("timestamp", timestamp).with("value", value));
  }

  /** Adds to the decimal number in the column. An absent column counts as 0. */
  public static RowOperation increment(String column, long by) {
    return new RowOperation(Kind.INCREMENT, of("increment", column).with("by", by));
  }

  /** Deletes all versions of the column. */
  public static RowOperation deleteColumn(String column) {
    return new RowOperation(Kind.DELETE, of("delete", column));
  }

  /** Deletes the column's versions from one timestamp on, and before the other. */
  public static RowOperation deleteVersions(String column, long from, long before) {
    return new RowOperation(Kind.DELETE, of("delete", column).with("from", from).with("to", before));
  }

  /** Deletes all columns of the family in the row. */
  public static RowOperation deleteFamily(String family) {
    return new RowOperation(Kind.DELETE, new JsonText().with("op", "delete").with("family", family));
  }

  /** Deletes all columns of the row. */
  public static RowOperation deleteRow() {
    return new RowOperation(Kind.DELETE, new JsonText().with("op", "delete"));
  }

  private static JsonText of(String operation, String column) {
    return new JsonText().with("op", operation).with("column", Keys.checked(column));
  }

  Kind kind() {
    return kind;
  }

  String json() {
    return json;
  }
}
