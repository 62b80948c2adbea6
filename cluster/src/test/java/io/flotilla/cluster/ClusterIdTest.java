package io.flotilla.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterIdTest {
  /** Nodes of different versions derive the id separately, so the derivation must never change. */
  @Test
  void theIdIsTheStartOfTheFoundersDigest() {
    assertThat(ClusterId.of(new TreeMap<>(Map.of("n1", "a", "n2", "b")))).map(ClusterId::toString).contains("779c477b2aca5935");
    assertThat(ClusterId.of(new TreeMap<>())).isEmpty();
  }

  @Test
  void exactlyThePrintedIdsAreParsed() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 1_000; i++) {
      ClusterId id = new ClusterId(random.nextLong() >> random.nextInt(Long.SIZE));
      assertThat(ClusterId.parse(id.toString())).contains(id);
      StringBuilder damaged = new StringBuilder(id.toString());
      damaged.setCharAt(random.nextInt(damaged.length()), "g-+ ٣".charAt(random.nextInt(5)));
      assertThat(Stream.of(damaged.toString(), id + "0", id.toString().substring(1)).flatMap(text -> ClusterId.parse(text).stream())).isEmpty();
    }
  }
}
