package io.flotilla.zookeeper.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressRangeTest {
  @ParameterizedTest
  @CsvSource({"10.1.2.3, 10.1.2.3, true", "10.1.2.3, 10.1.2.4, false", "0.0.0.0/0, 255.0.0.1, true", "0.0.0.0/0, ::1, false",
      "::1, 0:0:0:0:0:0:0:1, true", "fd00::/8, fd12:0:0:0:0:0:0:1, true", "fd00::/8, fe80:0:0:0:0:0:0:1, false",
      "::ffff:7f00:1, 127.0.0.1, false", "::ffff:7f00:0/104, ::ffff:7f00:1, true"})
  void aRangeContainsTheAddressesWithItsPrefix(String range, String address, boolean contains) {
    assertThat(AddressRange.contains(range, address)).isEqualTo(contains);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "localhost", "10.1.2", "10.1.2.256", "10.1.2.3/", "10.1.2.3/33", "10.1.2.3/-1", "::1/129", ":::", "::1%lo",
      "::ffff:127.0.0.1", "::00001"})
  void malformedIdsAreRefused(String id) {
    assertThat(AddressRange.parse(id)).isEmpty();
  }

  @Test
  void randomRangesAgreeWithShifts() {
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      long range = Integer.toUnsignedLong(random.nextInt());
      long address = range ^ (1L << random.nextInt(32));
      int bits = random.nextInt(33);
      assertThat(AddressRange.contains(textOf(range) + "/" + bits, textOf(address))).isEqualTo(range >> (32 - bits) == address >> (32 - bits));
    }
  }

  private static String textOf(long address) {
    return (address >> 24) + "." + ((address >> 16) & 255) + "." + ((address >> 8) & 255) + "." + (address & 255);
  }
}
