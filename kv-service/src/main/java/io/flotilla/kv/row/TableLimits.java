package io.flotilla.kv.row;

import java.time.Duration;

/** The fixed limits of tables. */
public final class TableLimits {
  public static final int MAX_FAMILIES = 100;
  public static final int MAX_VERSIONS = 1_000;
  public static final Duration MIN_AGE = Duration.ofSeconds(1);
  public static final Duration MAX_AGE = Duration.ofDays(36_500);
  public static final int MAX_ROW_BYTES = 1_024;
  public static final int MAX_QUALIFIER_BYTES = 1_024;
  /** In microseconds. JavaScript can represent each number up to this one. */
  public static final long MAX_TIMESTAMP = 1L << 53;
  /** The checks and steps of a mutation together, and the columns that a filter names. */
  public static final int MAX_STEPS = 1_000;
  public static final int MAX_DELETED_COLUMNS = 10_000;
  /** The keys of the columns that one mutation changes. Watchers get them in one message. */
  public static final int MAX_CHANGED_KEY_BYTES = 1024 * 1024;

  private TableLimits() {}
}
