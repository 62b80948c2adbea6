package io.flotilla.cluster.backup;

import java.time.Duration;
import java.time.Instant;

/** Keeps a backup from a clock that was far ahead from passing for the newest one. It would silence the alert until its time. */
public final class BackupTimes {
  /** From this level on, a note replaces a time that is far ahead of its own. */
  static final int LEVEL = 7;

  /** How far the clocks of nodes may differ, and how late a note may arrive. */
  private static final Duration MAX_LEAD = Duration.ofHours(1);

  private BackupTimes() {}

  /** Whether only a wrong clock explains this time. */
  public static boolean isFarAhead(Instant time, Instant now) {
    return time.isAfter(now.plus(MAX_LEAD));
  }

  static boolean isFarAhead(long timeMillis, Instant now) {
    return isFarAhead(Instant.ofEpochMilli(timeMillis), now);
  }

  /** A note that is a little earlier is merely late. If a much earlier one is late too, the alert fires too soon, which is the safe side. */
  static boolean replaces(long newsMillis, long storedMillis, int level) {
    return newsMillis > storedMillis || (level >= LEVEL && isFarAhead(storedMillis, Instant.ofEpochMilli(newsMillis)));
  }
}
