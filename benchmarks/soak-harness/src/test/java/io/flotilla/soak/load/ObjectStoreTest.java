package io.flotilla.soak.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.simulation.linearizability.Outcome;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ObjectStoreTest {
  @Test
  void anObjectWithAChangedOrMissingByteIsNotTheOneThatWasWritten() {
    Random random = new Random(1);
    for (int version = 1; version < 300; version++) {
      Outcome.Found written = new Outcome.Found("3." + random.nextInt(100_000) + ";", version);
      byte[] content = ObjectStore.content(written.value(), version);
      assertThat(ObjectStore.parse(content)).isEqualTo(written);

      assertThat(ObjectStore.parse(Arrays.copyOf(content, random.nextInt(content.length)))).isNotEqualTo(written);
      content[random.nextInt(random.nextBoolean() ? 6 : content.length)] ^= (byte) (1 << random.nextInt(8));
      assertThat(ObjectStore.parse(content)).isNotEqualTo(written);
    }
  }
}
