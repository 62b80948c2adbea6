package io.flotilla.kv;

import java.util.Optional;
import java.util.OptionalLong;

/** What an {@link KvRequest.Add} makes of a value. */
public sealed interface Sum {
  record Fits(long sum) implements Sum {}

  /** The sum of {@code number} and the amount is below the minimum or above the maximum. */
  record OutOfBounds(long number) implements Sum {}

  /** The value is not a number, or the sum overflows. */
  record Undefined(String detail) implements Sum {}

  /** {@code value} is empty if the key does not exist. */
  static Sum of(KvRequest.Add add, Optional<byte[]> value) {
    OptionalLong parsed = value.map(Decimal::parse).orElse(OptionalLong.of(0));
    if (parsed.isEmpty()) {
      return new Undefined("key '" + add.key() + "': the value must be a whole decimal number of 64 bits");
    }
    long number = parsed.getAsLong();
    try {
      long sum = Math.addExact(number, add.by());
      return sum < add.min() || sum > add.max() ? new OutOfBounds(number) : new Fits(sum);
    } catch (ArithmeticException _) {
      return new Undefined("key '" + add.key() + "': the sum of " + number + " and " + add.by() + " must fit into 64 bits");
    }
  }

  /** Says which bound the add passes if it finds this number. */
  static String describeBound(KvRequest.Add add, long number) {
    String rule = number + add.by() < add.min() ? "at least " + add.min() : "at most " + add.max();
    return "key '" + add.key() + "': the sum of " + number + " and " + add.by() + " must be " + rule;
  }
}
