package io.flotilla.cluster.quota;

import io.flotilla.codec.Since;
import io.flotilla.raft.machine.meter.Amount;
import io.flotilla.text.Quantities;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A quota and its use.
 *
 * @param isCounted false while a part is still being counted, or its group is silent. The use is then at least the last known one
 */
@Since(6)
public record QuotaUse(String prefix, QuotaLimits limits, Amount used, boolean isCounted) {
  public boolean isFull() {
    return !hasRoomFor(new Amount(1, 1));
  }

  public boolean allowsOnlyDeletions() {
    return limits.bytes().orElse(1L) == 0 || limits.keys().orElse(1L) == 0;
  }

  /** {@code more} is the difference that a write makes. A number that does not rise needs no room, even above its limit. */
  public boolean hasRoomFor(Amount more) {
    return hasRoomFor(more, Amount.NONE);
  }

  /** The same for a step of an upload, whose completion frees the object that it replaces. */
  public boolean hasRoomFor(Amount more, Amount freedLater) {
    long bytes = more.keys() > 0 && more.bytes() == 0 ? 1 : more.bytes(); // Otherwise a full size would admit empty objects.
    return !allowsOnlyDeletions()
        && fits(bytes, used.bytes() - freedLater.bytes(), limits.bytes())
        && fits(more.keys(), used.keys() - freedLater.keys(), limits.keys());
  }

  private static boolean fits(long more, long used, Optional<Long> limit) {
    return more <= 0 || limit.isEmpty() || used + more <= limit.get();
  }

  /** Such as "1.0 GiB of 1.0 GiB and 12 of 1,000 keys". */
  public String describe() {
    Optional<String> size = limits.bytes().map(limit -> Quantities.bytes(used.bytes()) + " of " + Quantities.bytes(limit));
    Optional<String> keys = limits.keys().map(limit -> String.format(Locale.ROOT, "%,d of %s", used.keys(), Quantities.count(limit, "key")));
    return Stream.concat(size.stream(), keys.stream()).collect(Collectors.joining(" and "));
  }

  public String refusal() {
    return "the quota of '%s' has no room for this write: it uses %s; delete data, or have the quota raised".formatted(prefix, describe());
  }
}
