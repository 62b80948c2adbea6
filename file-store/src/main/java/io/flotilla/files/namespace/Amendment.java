package io.flotilla.files.namespace;

import io.flotilla.codec.Since;
import io.flotilla.files.rules.RetentionPeriod;
import io.flotilla.files.rules.Traits;
import java.util.Optional;
import java.util.SortedMap;

/** A change of a version's {@link Traits}. */
public sealed interface Amendment {
  @Since(3)
  record SetTags(SortedMap<String, String> tags) implements Amendment {}

  /** A period that binds can only be extended. */
  @Since(3)
  record SetRetention(Optional<RetentionPeriod> period, boolean bypassesGovernance) implements Amendment {}

  @Since(3)
  record SetLegalHold(boolean isOn) implements Amendment {}
}
