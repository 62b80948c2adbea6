package io.flotilla.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.s3.wire.S3Target;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;

/** A damaged header is refused, or read as it stands. */
class ExtensionHeadersTest {
  private static final int ROUNDS = 2_000;

  @Test
  void aSession() {
    assertThat(Damage.countRefusals("123e4567-e89b-12d3-a456-426614174000", ROUNDS,
        text -> assertThat(Stamps.sessionOf(text)).isEqualToIgnoringCase("session " + text))).isStrictlyBetween(0, ROUNDS);
  }

  @Test
  void aSequenceNumber() {
    assertThat(Damage.countRefusals(Long.toString(Long.MAX_VALUE), ROUNDS,
        text -> assertThat(BigInteger.valueOf(Stamps.numberOf(text))).isEqualTo(text))).isStrictlyBetween(0, ROUNDS);
  }

  @Test
  void theNumberOfAnAttempt() {
    assertThat(Damage.countRefusals("ttl=20270101T000000Z; attempt=123456789; max=3", ROUNDS, text -> {
      int number = Stamps.attemptIn(text);
      assertThat(number == 1 || text.contains("attempt=" + number)).as(text).isTrue();
    })).isZero();
  }

  @Test
  void theSourceOfARename() {
    assertThat(Damage.countRefusals("/logs/in/%C3%A4%20+", ROUNDS, text -> {
      String key = RenameCall.keyOf(text, "logs");
      assertThat(S3Target.decode(text)).isIn(key, "/" + key, "logs/" + key, "/logs/" + key);
    })).isStrictlyBetween(0, ROUNDS);
  }
}
