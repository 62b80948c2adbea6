package io.flotilla.soak.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ValuesTest {
  @Test
  void onlyAnIntactValueGivesItsText() {
    Random random = new Random(1);
    for (int number = 0; number < 1000; number++) {
      String text = "3." + number + ";";
      byte[] value = Values.of(text);
      assertThat(Values.textOf(value)).isEqualTo(text);
      assertThat(Values.textOf(Arrays.copyOf(value, random.nextInt(value.length)))).endsWith("damaged bytes");
      value[random.nextInt(value.length)]++;
      assertThat(Values.textOf(value)).endsWith("damaged bytes");
    }
  }

  @Test
  void theSizesRangeFromAFewBytesToAlmostTheLimit() {
    var sizes = IntStream.range(0, 5000).map(number -> Values.of("1." + number + ";").length).summaryStatistics();

    assertThat(sizes.getMin()).isLessThan(32);
    assertThat(sizes.getMax()).isBetween(800_000, 1_000_064);
  }
}
