package io.flotilla.text;

import java.time.Duration;
import java.util.Locale;

/** Formats numbers for people. */
public final class Quantities {
  private static final String[] UNITS = {"B", "KiB", "MiB", "GiB", "TiB"};
  private static final double STEP = 1024;

  private Quantities() {}

  public static String bytes(long bytes) {
    double left = (double) bytes;
    int unit = 0;
    while (left >= STEP && unit < UNITS.length - 1) {
      left /= STEP;
      unit++;
    }
    return String.format(Locale.ROOT, unit == 0 ? "%.0f %s" : "%.1f %s", left, UNITS[unit]);
  }

  public static String count(long count, String one, String more) {
    return String.format(Locale.ROOT, "%,d %s", count, count == 1 ? one : more);
  }

  public static String count(long count, String noun) {
    return count(count, noun, noun + "s");
  }

  /** Formats seconds with one decimal. From one minute on, the two largest units. */
  public static String time(Duration time) {
    return time.toMinutes() == 0 ? String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0) : Times.of(time);
  }
}
