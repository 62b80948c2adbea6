package io.flotilla.files.rules;

import io.flotilla.codec.Since;

/** Until this date, nothing destroys the version. */
@Since(3)
public record RetentionPeriod(LockMode mode, long untilMillis) {
  public enum LockMode {
    /** A caller may bypass it. */
    GOVERNANCE,
    /** It has no exception. */
    COMPLIANCE
  }

  public boolean binds(long dateMillis, boolean bypassesGovernance) {
    return dateMillis < untilMillis && !(bypassesGovernance && mode == LockMode.GOVERNANCE);
  }

  /** Only such a period may replace one that binds. */
  public boolean isExtendedBy(RetentionPeriod next) {
    return next.mode == mode && next.untilMillis >= untilMillis;
  }
}
