package io.flotilla.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DecimalTest {
  private static final List<String> PIECES = List.of("0", "1", "7", "8", "922337203685477580", "-", "+", " ", "\t", "\r\n",
      "\n", ".", "e", ",", "\0", "\f", "٥", "５", "²");

  @ParameterizedTest
  @CsvSource({"5, 5", "+5, 5", "-5, -5", "-0, 0", "010, 10", "'5\n', 5", "' \t5\r\n', 5", "000000000000000000000007, 7",
      "9223372036854775807, 9223372036854775807", "-9223372036854775808, -9223372036854775808"})
  void readsNumbersAsPeopleWriteThem(String value, long number) {
    assertThat(parse(value)).hasValue(number);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "-", "+-5", "- 5", "5 5", "1.0", "1e3", "1,000", "1_000", "0x10", "\"5\"", "٥", "５",
      "9223372036854775808", "-9223372036854775809"})
  void refusesEverythingElse(String value) {
    assertThat(parse(value)).isEmpty();
  }

  @Test
  void agreesWithAnObviousParser() {
    Random random = new Random(1);
    for (int round = 0; round < 50_000; round++) {
      StringBuilder text = new StringBuilder();
      random.ints(random.nextInt(6), 0, PIECES.size()).forEach(piece -> text.append(PIECES.get(piece)));
      assertThat(parse(text.toString())).as("'%s'", text).isEqualTo(obviously(text.toString()));
    }
  }

  @Test
  void readsWhatItWrites() {
    Random random = new Random(2);
    for (int round = 0; round < 10_000; round++) {
      long number = random.nextLong() >> random.nextInt(Long.SIZE);
      assertThat(Decimal.parse(Decimal.format(number))).hasValue(number);
    }
  }

  private static OptionalLong obviously(String text) {
    String bare = text.strip();
    String digits = bare.startsWith("-") || bare.startsWith("+") ? bare.substring(1) : bare;
    if (text.contains("\f") || digits.isEmpty() || digits.chars().anyMatch(digit -> digit < '0' || digit > '9')) {
      return OptionalLong.empty();
    }
    BigInteger number = new BigInteger(bare);
    return number.bitLength() < Long.SIZE ? OptionalLong.of(number.longValue()) : OptionalLong.empty();
  }

  private static OptionalLong parse(String value) {
    return Decimal.parse(value.getBytes(StandardCharsets.UTF_8));
  }
}
