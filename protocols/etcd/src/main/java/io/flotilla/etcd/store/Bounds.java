package io.flotilla.etcd.store;

/**
 * The limits that a command brings along, so that all replicas use the same.
 *
 * @param maxKeys that one transaction may delete or compare by ranges, and that one lease may have. These steps are atomic
 * @param maxBytes of those keys, and of the stored values that a transaction copies or compares by ranges
 */
public record Bounds(int maxKeys, long maxBytes, int maxLeases) {
  public static final Bounds USUAL = new Bounds(100_000, 8 << 20, 1_000_000);
  /** It must fit into a page beside the largest value. */
  public static final int MAX_KEY_BYTES = 64 * 1024;
  public static final long MAX_TTL_SECONDS = 9_000_000_000L;
}
