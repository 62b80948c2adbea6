package io.flotilla.files.namespace;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** One page of a {@link Listing} of objects or uploads. If {@code next} is present, the next page begins after it. */
record Page<T>(List<T> items, List<String> commonPrefixes, Optional<String> next) {
  /** A reply has at most 1 MiB, and a thousand of the longest keys would need more. */
  static final int MAX_KEY_BYTES = 768 * 1024;

  /** {@code position} begins with the bytes of the key. */
  record Item<T>(byte[] position, String key, T value) {}

  /** Skips each common prefix with one seek. {@code ceiling} finds the first item that is not before a position. */
  static <T> Page<T> of(Listing listing, byte[] start, Function<byte[], Optional<Item<T>>> ceiling) {
    List<T> items = new ArrayList<>();
    List<String> prefixes = new ArrayList<>();
    Optional<String> last = Optional.empty();
    byte[] from = KeyBytes.max(KeyBytes.of(listing.prefix()),
        commonPrefixOf(listing.after(), listing).map(Page::afterAllWith).orElse(start));
    for (int keyBytes = 0; ; keyBytes += from.length) {
      Optional<Item<T>> item = ceiling.apply(from).filter(found -> found.key.startsWith(listing.prefix()));
      boolean isFull = items.size() + prefixes.size() == listing.maxItems() || keyBytes > MAX_KEY_BYTES;
      if (item.isEmpty() || isFull) {
        return new Page<>(items, prefixes, item.isEmpty() ? Optional.empty() : last);
      }
      Optional<String> common = commonPrefixOf(item.get().key, listing);
      common.ifPresentOrElse(prefixes::add, () -> items.add(item.get().value));
      last = Optional.of(common.orElse(item.get().key));
      from = common.map(Page::afterAllWith).orElseGet(() -> KeyBytes.after(item.get().position));
    }
  }

  private static Optional<String> commonPrefixOf(String key, Listing listing) {
    if (listing.delimiter().isEmpty() || !key.startsWith(listing.prefix())) {
      return Optional.empty();
    }
    int at = key.indexOf(listing.delimiter(), listing.prefix().length());
    return at < 0 ? Optional.empty() : Optional.of(key.substring(0, at + listing.delimiter().length()));
  }

  private static byte[] afterAllWith(String prefix) {
    return KeyBytes.afterAllWith(KeyBytes.of(prefix));
  }
}
