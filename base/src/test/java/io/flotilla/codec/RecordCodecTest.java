package io.flotilla.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordCodecTest {
  enum Colour { RED, GREEN }

  sealed interface Shape {
    record Circle(double radius) implements Shape {}

    record Box(int width, int height) implements Shape {
      public Box {
        if (width < 0) {
          throw new IllegalArgumentException("a width of " + width);
        }
      }
    }
  }

  record Everything(boolean flag, int number, long large, String text, Duration time, Colour colour, Optional<String> maybe, List<Long> longs,
      SortedSet<String> names, SortedMap<Integer, Shape> shapes) {}

  record Named(StringBuilder name) {}

  record Unsorted(Set<String> names) {}

  private static final RecordCodec<Everything> CODEC = RecordCodec.of(Everything.class);
  private static final Everything EXAMPLE = new Everything(true, -1, Long.MIN_VALUE, "ü", Duration.ofMillis(5), Colour.GREEN, Optional.of(""),
      List.of(64L, 0L), new TreeSet<>(Set.of("b", "a")),
      new TreeMap<>(Map.of(2, new Shape.Box(3, 4), 1, new Shape.Circle(0.5))));

  @Test
  void aValueIsReadBackAsItWasWritten() throws MalformedException {
    assertThat(CODEC.decode(CODEC.encode(EXAMPLE))).isEqualTo(EXAMPLE);
  }

  /** These bytes are in existing logs and files. If this test fails, nodes can no longer read them. */
  @Test
  void theFormatStaysTheSame() {
    assertThat(HexFormat.of().formatHex(CODEC.encode(EXAMPLE))).isEqualTo(
        "0101ffffffffffffffffff0102c3bc80ade20405475245454e0100028001000201610162020206436972636c653fe00000000000000403426f780608");
  }

  @Test
  void missingOrAdditionalBytesAreMalformed() {
    byte[] bytes = CODEC.encode(EXAMPLE);
    for (int length = 0; length < bytes.length; length++) {
      byte[] part = Arrays.copyOf(bytes, length);
      assertThatThrownBy(() -> CODEC.decode(part)).isInstanceOf(MalformedException.class);
    }
    assertThatThrownBy(() -> CODEC.decode(Arrays.copyOf(bytes, bytes.length + 1))).isInstanceOf(MalformedException.class);
  }

  @ParameterizedTest
  @CsvSource({"03426f780508, invalid Box: a width of -3", "0353756e, there is no Shape Sun"})
  void invalidValuesAreMalformed(String hex, String message) {
    assertThatThrownBy(() -> RecordCodec.of(Shape.class).decode(HexFormat.of().parseHex(hex))).isInstanceOf(MalformedException.class)
        .hasMessage(message);
  }

  @Test
  void aTextFormEncodesFurtherTypes() throws MalformedException {
    RecordCodec<Named> codec = RecordCodec.of(Named.class, new TextForm<>(StringBuilder.class, StringBuilder::toString, StringBuilder::new));
    assertThat(codec.decode(codec.encode(new Named(new StringBuilder("x")))).name()).hasToString("x");
  }

  @Test
  void unsortedCollectionsAreRefused() {
    assertThatThrownBy(() -> RecordCodec.of(Unsorted.class)).isInstanceOf(IllegalArgumentException.class).hasMessageContaining("java.util.Set");
  }

  /** Whatever a client sends, the codec refuses it or reads a value that it can write again. */
  @Test
  void randomDamageIsMalformedOrAValue() {
    Random random = new Random(1);
    int values = 0;
    for (int run = 0; run < 50_000; run++) {
      byte[] bytes = CODEC.encode(EXAMPLE);
      bytes = random.nextInt(4) > 0 ? bytes : Arrays.copyOf(bytes, 1 + random.nextInt(2 * bytes.length));
      for (int changes = 1 + random.nextInt(4); changes > 0; changes--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      }
      try {
        Everything value = CODEC.decode(bytes);
        assertThat(CODEC.decodeTrusted(CODEC.encode(value))).isEqualTo(value);
        values++;
      } catch (MalformedException refused) {
        assertThat(refused.getMessage()).isNotEmpty();
      }
    }
    assertThat(values).isBetween(1_000, 49_000);
  }
}
