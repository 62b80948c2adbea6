package io.flotilla.s3.wire;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the times of ISO 8601 in retentions, lifecycle rules and the policies of forms. Clients write them in many
 * forms, and no formatter of the JDK reads them all.
 */
public final class IsoTimes {
  private static final String DATE = "(?<year>\\d{4})(?<dash>-?)"
      + "(?:(?<month>\\d\\d)\\k<dash>(?<day>\\d\\d)|(?<dayOfYear>\\d{3})|(?<week>W\\d\\d)\\k<dash>(?<dayOfWeek>\\d))";
  private static final String TIME =
      "(?<hour>\\d\\d)(?::?(?<minute>\\d\\d)(?::?(?<second>\\d\\d)(?:[.,](?<fraction>\\d{0,9})\\d*+)?)?)?";
  private static final String ZONE = "(?<zone>Z|[+-]\\d\\d(?::?\\d\\d){0,2})";
  private static final Pattern TEXT = Pattern.compile(DATE + "(?:[T ]" + TIME + ")?" + ZONE + "?");
  private static final int END_OF_DAY = 24;
  private static final int NANO_DIGITS = 9;

  private IsoTimes() {}

  /** A missing time of day is midnight. As at AWS, a missing zone is UTC. Empty if the text is malformed. */
  public static Optional<Instant> parse(String text) {
    Matcher parts = TEXT.matcher(text.strip().toUpperCase(Locale.ROOT));
    if (!parts.matches()) {
      return Optional.empty();
    }
    try {
      ZoneOffset zone = ZoneOffset.of(Objects.toString(parts.group("zone"), "Z"));
      return Optional.of(timeOn(dateOf(parts), parts).toInstant(zone));
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }

  private static LocalDate dateOf(Matcher parts) {
    if (parts.group("week") != null) {
      String date = String.join("-", parts.group("year"), parts.group("week"), parts.group("dayOfWeek"));
      return LocalDate.parse(date, DateTimeFormatter.ISO_WEEK_DATE);
    }
    return parts.group("dayOfYear") != null
        ? LocalDate.ofYearDay(number(parts, "year"), number(parts, "dayOfYear"))
        : LocalDate.of(number(parts, "year"), number(parts, "month"), number(parts, "day"));
  }

  private static LocalDateTime timeOn(LocalDate date, Matcher parts) {
    String fraction = Objects.toString(parts.group("fraction"), "");
    int nanos = Integer.parseInt(fraction + "0".repeat(NANO_DIGITS - fraction.length()));
    LocalTime withinHour = LocalTime.of(0, number(parts, "minute"), number(parts, "second"), nanos);
    int hour = number(parts, "hour");
    boolean isEndOfDay = hour == END_OF_DAY && withinHour.equals(LocalTime.MIDNIGHT);
    return isEndOfDay ? date.plusDays(1).atStartOfDay() : date.atTime(withinHour.withHour(hour));
  }

  /** 0 if the text lacks this part. */
  private static int number(Matcher parts, String name) {
    return Integer.parseInt(Objects.toString(parts.group(name), "0"));
  }
}
