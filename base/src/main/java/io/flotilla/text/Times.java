package io.flotilla.text;

import java.time.Duration;

/** Formats lengths of time for people. The console has the same form. */
public final class Times {
  private Times() {}

  /** The two largest units, down to seconds: {@code 19 min 36 s}. */
  public static String of(Duration time) {
    if (time.toDays() > 0) {
      return both(time.toDays(), "d", time.toHoursPart(), "h");
    }
    if (time.toHours() > 0) {
      return both(time.toHours(), "h", time.toMinutesPart(), "min");
    }
    return time.toMinutes() > 0 ? both(time.toMinutes(), "min", time.toSecondsPart(), "s") : time.toSeconds() + " s";
  }

  private static String both(long large, String largeUnit, int small, String smallUnit) {
    return large + " " + largeUnit + (small == 0 ? "" : " " + small + " " + smallUnit);
  }
}
