package io.flotilla.http;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations such as {@code 30s} or {@code 2h}. */
public final class Durations {
  /** The thin client sends milliseconds, and a hundred years have 13 digits. */
  private static final Pattern FORM = Pattern.compile("([0-9]{1,13})(ms|s|m|h|d)");
  private static final Map<String, TimeUnit> UNITS =
      Map.of("ms", TimeUnit.MILLISECONDS, "s", TimeUnit.SECONDS, "m", TimeUnit.MINUTES, "h", TimeUnit.HOURS, "d", TimeUnit.DAYS);

  private Durations() {}

  /** Refuses the request unless the text is a duration from {@code min} to {@code max}. {@code what} names the text in the message. */
  public static Duration parse(String what, String text, Duration min, Duration max) {
    Matcher form = FORM.matcher(text);
    return Optional.of(form).filter(Matcher::matches).map(_ -> Duration.of(Long.parseLong(form.group(1)), UNITS.get(form.group(2)).toChronoUnit()))
        .filter(duration -> duration.compareTo(min) >= 0 && duration.compareTo(max) <= 0)
        .orElseThrow(() -> Problem.badRequest("%s: must be from %s to %s, with one of the units ms, s, m, h and d, not '%s'"
            .formatted(what, format(min), format(max), text)).refused());
  }

  /** Uses the largest unit that is exact. */
  public static String format(Duration duration) {
    long millis = duration.toMillis();
    return millis == 0 ? "0s" : UNITS.entrySet().stream().filter(unit -> millis % unit.getValue().toMillis(1) == 0).max(Map.Entry.comparingByValue())
        .map(unit -> unit.getValue().convert(duration) + unit.getKey()).orElseThrow();
  }
}
