package io.flotilla.files.rules;

import io.flotilla.codec.Since;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;

/** What may change about a version after it was written. */
@Since(3)
public record Traits(SortedMap<String, String> tags, Optional<RetentionPeriod> retention, Optional<Boolean> legalHold) {
  public static final Traits NONE = new Traits(Collections.emptySortedMap(), Optional.empty(), Optional.empty());

  public Traits withTags(SortedMap<String, String> next) {
    return new Traits(next, retention, legalHold);
  }

  public Traits withRetention(Optional<RetentionPeriod> next) {
    return new Traits(tags, next, legalHold);
  }

  public Traits withLegalHold(boolean isOn) {
    return new Traits(tags, retention, Optional.of(isOn));
  }

  public boolean needsObjectLock() {
    return retention.isPresent() || legalHold.isPresent();
  }

  /** Whether the version must not be destroyed. */
  public boolean isLocked(long dateMillis, boolean bypassesGovernance) {
    return legalHold.orElse(false) || retention.filter(period -> period.binds(dateMillis, bypassesGovernance)).isPresent();
  }
}
