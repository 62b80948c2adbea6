package io.flotilla.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.s3.wire.IsoTimes;
import io.flotilla.s3.wire.S3Error;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IsoTimesTest {
  /** The pattern of a time of day, and the smallest unit that it shows. */
  private record Clock(String pattern, ChronoUnit unit) {}

  private static final List<String> DATES = List.of("uuuu-MM-dd", "uuuu-DDD", "YYYY-'W'ww-e");
  private static final List<Clock> CLOCKS = List.of(new Clock("HH", ChronoUnit.HOURS),
      new Clock("HH:mm", ChronoUnit.MINUTES), new Clock("HH:mm:ss", ChronoUnit.SECONDS),
      new Clock("HH:mm:ss.SSS", ChronoUnit.MILLIS), new Clock("HH:mm:ss,SSSSSS", ChronoUnit.MICROS),
      new Clock("HH:mm:ss.SSSSSSSSS", ChronoUnit.NANOS));
  private static final List<String> ZONES = List.of("", "X", "XX", "XXX", "x", "xx", "xxx");

  @ParameterizedTest
  @CsvSource({"2027-01-31T09:30:00, 2027-01-31T09:30:00Z", "2027-01-31T09:30:00+0000, 2027-01-31T09:30:00Z",
      "2027-01-31T09:30:00-0330, 2027-01-31T13:00:00Z", "20270131T093000Z, 2027-01-31T09:30:00Z",
      "2027-01-31, 2027-01-31T00:00:00Z", "2027-01-31Z, 2027-01-31T00:00:00Z", "2027-01-31+01:00, 2027-01-30T23:00:00Z",
      "' 2027-01-31 09:30:00+00:00 ', 2027-01-31T09:30:00Z", "2027-01-31t09:30z, 2027-01-31T09:30:00Z",
      "2027-01-31T24:00:00Z, 2027-02-01T00:00:00Z", "2027-01-31T09:30:00+01:00:30, 2027-01-31T08:29:30Z",
      "2027-01-31T09:30:00.1234567891234Z, 2027-01-31T09:30:00.123456789Z", "2026-W53-5, 2027-01-01T00:00:00Z"})
  void aTimeWithoutAZoneIsInUtc(String text, Instant expected) {
    assertThat(IsoTimes.parse(text)).contains(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "2027", "2027-01", "2027-0131", "2027-02-29", "2027-366", "2027-W53-1", "1801388000",
      "2027-01-31T", "2027-01-31T9:30Z", "2027-01-31T24:00:01Z", "2027-01-31T25:00Z", "2027-01-31T09:60Z",
      "2027-01-31T09:30.5Z", "2027-01-31T09:30:00+19:00", "2027-01-31T09:30:00 01:00", "2027-01-31T09:30:00CET",
      "+12027-01-31T09:30:00Z", "31.01.2027", "Sun, 31 Jan 2027 09:30:00 GMT"})
  void anythingElseIsMalformed(String text) {
    assertThat(IsoTimes.parse(text)).isEmpty();
  }

  @Test
  void eachFormThatTheJdkWritesIsRead() {
    for (int seed = 0; seed < 5_000; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Clock clock = CLOCKS.get(random.nextInt(CLOCKS.size()));
      String zone = ZONES.get(random.nextInt(ZONES.size()));
      ZoneOffset offset = ZoneOffset.ofTotalSeconds(zone.isEmpty() ? 0 : 900 * random.nextInt(-48, 57));
      OffsetDateTime time = Instant.ofEpochSecond(random.nextLong(1L << 33), random.nextInt(1_000_000_000))
          .atOffset(offset).truncatedTo(clock.unit);
      String extended = DATES.get(random.nextInt(DATES.size())) + "'T'" + clock.pattern + zone;
      String pattern = random.nextBoolean() ? extended : extended.replaceAll("[-:]", "");
      String text = DateTimeFormatter.ofPattern(pattern, Locale.GERMANY).format(time); // Its weeks are those of ISO.

      assertThat(IsoTimes.parse(text)).as("seed %d: %s", seed, text).contains(time.toInstant());
    }
  }

  @Test
  void aDamagedTimeIsReadOrMalformed() {
    assertThat(Damage.countRefusals("2027-01-31T09:30:00.250+01:00", 10_000, damaged -> {
      Instant time = IsoTimes.parse(damaged).orElseThrow(() -> S3Error.INVALID_ARGUMENT.because(damaged));
      assertThat(IsoTimes.parse(time.toString())).contains(time);
    })).isBetween(5_000, 9_900);
  }
}
