package io.flotilla.kv.row;

import io.flotilla.codec.Since;
import java.time.Duration;
import java.util.Optional;

/**
 * The rules of a column family. A version of a column is garbage if it breaks one of them.
 *
 * @param versions how many of the newest versions each column keeps
 * @param maxAge how old a version's timestamp may be. Empty: no limit
 */
@Since(2)
public record Family(int versions, Optional<Duration> maxAge) {
  public Family {
    TableNames.require(versions >= 1 && versions <= TableLimits.MAX_VERSIONS,
        "versions must be from 1 to %d, not %d", TableLimits.MAX_VERSIONS, versions);
    maxAge.ifPresent(age -> TableNames.require(
        age.compareTo(TableLimits.MIN_AGE) >= 0 && age.compareTo(TableLimits.MAX_AGE) <= 0,
        "maxAge must be from 1 second to %d days, not %s", TableLimits.MAX_AGE.toDays(), age));
  }

  /** A family that keeps this many versions, and has no maximum age. */
  public static Family keeping(int versions) {
    return new Family(versions, Optional.empty());
  }

  public Family withMaxAge(Duration age) {
    return new Family(versions, Optional.of(age));
  }
}
