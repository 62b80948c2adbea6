package io.flotilla.s3.wire;

import io.netty.handler.codec.DateFormatter;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/** The three forms of time in the protocol, all in whole seconds. Formatters would cost more than the rest of a small GET. */
public final class S3Dates {
  private static final List<String> DAYS = List.of("Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun");
  private static final List<String> MONTHS =
      List.of("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec");

  private S3Dates() {}

  /** Such as {@code Fri, 24 May 2013 00:00:00 GMT}. */
  public static String forHeader(Instant instant) {
    LocalDateTime time = LocalDateTime.ofEpochSecond(instant.getEpochSecond(), 0, ZoneOffset.UTC);
    return DAYS.get(time.getDayOfWeek().getValue() - 1) + ", " + twoDigits(time.getDayOfMonth()) + " "
        + MONTHS.get(time.getMonthValue() - 1) + " " + time.getYear() + " " + timeOfDay(time) + " GMT";
  }

  /** Such as {@code 2013-05-24T00:00:00.000Z}. With milliseconds, a listing would disagree with {@code Last-Modified}. */
  public static String forXml(Instant instant) {
    LocalDateTime time = LocalDateTime.ofEpochSecond(instant.getEpochSecond(), 0, ZoneOffset.UTC);
    return time.toLocalDate() + "T" + timeOfDay(time) + ".000Z";
  }

  /** Such as {@code 20130524T000000Z}. */
  public static String forSignature(Instant instant) {
    return forXml(instant).replace("-", "").replace(":", "").replace(".000", "");
  }

  private static String timeOfDay(LocalDateTime time) {
    return twoDigits(time.getHour()) + ":" + twoDigits(time.getMinute()) + ":" + twoDigits(time.getSecond());
  }

  private static String twoDigits(int number) {
    return number < 10 ? "0" + number : Integer.toString(number);
  }

  /** Empty if the text is malformed. */
  public static Optional<Instant> ofHeader(String text) {
    return Optional.ofNullable(DateFormatter.parseHttpDate(text)).map(date -> date.toInstant());
  }

  /** Empty if the text is malformed. */
  public static Optional<Instant> ofSignature(String text) {
    if (text.length() != 16 || text.charAt(8) != 'T' || text.charAt(15) != 'Z') {
      return Optional.empty();
    }
    int day = (int) Digits.parse(text.substring(0, 8));
    int time = (int) Digits.parse(text.substring(9, 15));
    try {
      return Optional.of(LocalDateTime.of(day / 10_000, day / 100 % 100, day % 100, time / 10_000, time / 100 % 100, time % 100)
          .toInstant(ZoneOffset.UTC));
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }
}
