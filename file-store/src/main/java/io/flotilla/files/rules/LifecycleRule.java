package io.flotilla.files.rules;

import io.flotilla.codec.Since;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What ends, and after how many days.
 *
 * @param hasFilter whether the user wrote the selection as a filter, and not as a bare prefix. Tools expect it back so
 * @param expiration of current versions
 * @param uploadDays from the beginning of an upload to its abort
 */
@Since(3)
public record LifecycleRule(String id, boolean isEnabled, Selection selection, boolean hasFilter,
    Optional<Expiration> expiration, Optional<OldVersions> oldVersions, Optional<Integer> uploadDays) {
  LifecycleRule disabled() {
    return new LifecycleRule(id, false, selection, hasFilter, expiration, oldVersions, uploadDays);
  }

  /** The versions that have all of these properties. The sizes exclude their bound. */
  @Since(3)
  public record Selection(String prefix, SortedMap<String, String> tags, Optional<Long> aboveBytes,
      Optional<Long> belowBytes) {
    public static Selection of(String prefix) {
      return new Selection(prefix, Collections.emptySortedMap(), Optional.empty(), Optional.empty());
    }

    /** Only such a selection has delete markers and uploads. */
    public boolean isByPrefixAlone() {
      return tags.isEmpty() && aboveBytes.isEmpty() && belowBytes.isEmpty();
    }

    boolean has(Lifecycle.Subject subject) {
      return subject.key().startsWith(prefix) && (isByPrefixAlone() || subject.sizeBytes().filter(this::fits).isPresent())
          && subject.tags().entrySet().containsAll(tags.entrySet());
    }

    private boolean fits(long sizeBytes) {
      return sizeBytes > aboveBytes.orElse(-1L) && sizeBytes < belowBytes.orElse(Long.MAX_VALUE);
    }
  }

  public sealed interface Expiration {}

  /** Also ends a delete marker of this age that is the only version of its key. */
  @Since(3)
  public record AfterDays(int days) implements Expiration {}

  @Since(3)
  public record AtDate(long dateMillis) implements Expiration {}

  /** If it is on, a delete marker ends once it is the only version of its key. */
  @Since(3)
  public record LoneMarkers(boolean isOn) implements Expiration {}

  /** A version ends this many days after it was replaced, unless it is among the {@code keptCount} newest old ones. */
  @Since(3)
  public record OldVersions(int days, int keptCount) {}
}
