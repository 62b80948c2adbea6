package io.flotilla.kv;

import java.time.Duration;

/** Fixed limits of the API. Limits that operators can change are in the configuration. */
public final class KvLimits {
  public static final int MIN_KEY_BYTES = 1;
  public static final int MAX_KEY_BYTES = 4096;
  public static final int MAX_SCAN_ITEMS = 10_000;
  public static final int DEFAULT_SCAN_ITEMS = 100;
  /** The keys in one page of a range deletion. */
  public static final int MAX_DELETED_KEYS = 10_000;
  public static final int DEFAULT_DELETED_KEYS = 1_000;
  /** Checks and operations of a batch together. */
  public static final int MAX_BATCH_STEPS = 1_000;
  public static final int MAX_BATCH_GROUPS = 64;
  public static final int MAX_CHECKED_RECORDS = 10_000;
  public static final Duration MIN_TTL = Duration.ofSeconds(1);
  public static final Duration MAX_TTL = Duration.ofDays(1);
  public static final int MAX_LEASE_KEYS = 10_000;
  /** A lease moves to another group in one message, together with the names and values of its locks. */
  public static final int MAX_LEASE_LOCKS = 100;
  public static final int MAX_LOCK_VALUE_BYTES = 1024;
  public static final int MAX_PERMITS = 10_000;
  /** The id of a watch grows with its shards, and is sent with every event. */
  public static final int MAX_WATCH_SHARDS = 200;
  /** Keys and values in one page of a scan, because a page is one message. A single larger item gets a page of its own. */
  public static final int MAX_PAGE_BYTES = 1024 * 1024;

  private KvLimits() {}
}
