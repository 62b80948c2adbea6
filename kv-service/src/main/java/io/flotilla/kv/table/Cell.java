package io.flotilla.kv.table;

import java.nio.charset.StandardCharsets;

/** One version of a column. {@code timestamp} is in microseconds. */
public record Cell(String column, long timestamp, byte[] value) {
  /** The value as UTF-8. */
  public String text() {
    return new String(value, StandardCharsets.UTF_8);
  }
}
