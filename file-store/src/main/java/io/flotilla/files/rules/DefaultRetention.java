package io.flotilla.files.rules;

import io.flotilla.codec.Since;
import java.time.Instant;
import java.time.ZoneOffset;

/** The retention of each new version that has none of its own. Either {@code days} or {@code years} is 0. */
@Since(3)
public record DefaultRetention(RetentionPeriod.LockMode mode, int days, int years) {
  public RetentionPeriod from(long startMillis) {
    Instant end = Instant.ofEpochMilli(startMillis).atZone(ZoneOffset.UTC).plusYears(years).plusDays(days).toInstant();
    return new RetentionPeriod(mode, end.toEpochMilli());
  }
}
