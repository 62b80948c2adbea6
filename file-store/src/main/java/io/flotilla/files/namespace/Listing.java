package io.flotilla.files.namespace;

/**
 * Chooses a page of keys, in the order of their UTF-8 bytes.
 *
 * @param delimiter unless it is empty, keys that have it after the prefix are replaced by their common prefix
 * @param after only keys and common prefixes above this text count
 * @param maxItems keys and common prefixes together
 */
public record Listing(String bucket, String prefix, String delimiter, String after, int maxItems) {
  public static final int MAX_ITEMS = 1_000;

  public Listing {
    maxItems = Math.clamp(maxItems, 0, MAX_ITEMS);
  }

  public Listing continuedAfter(String last) {
    return new Listing(bucket, prefix, delimiter, last, maxItems);
  }
}
