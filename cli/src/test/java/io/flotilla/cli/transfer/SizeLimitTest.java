package io.flotilla.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cli.common.Endpoints.Answer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SizeLimitTest {
  private static final int MIB = 1 << 20;

  private final List<Integer> probes = new ArrayList<>();
  private final SizeLimit limit = new SizeLimit("max-size", bytes -> {
    probes.add(bytes);
    return new Answer(200, Map.of(), "{}".getBytes(UTF_8));
  });

  @Test
  void aLargeProbeIsNoLargerThanTheSizeInQuestion() throws IOException {
    assertThat(limit.allows(9 * MIB)).isTrue();
    assertThat(limit.allows(10 * MIB)).isTrue();

    assertThat(probes).containsExactly(4 * MIB, 8 * MIB, 9 * MIB, 10 * MIB);
  }

  @Test
  void smallSizesThatGrowNeedFewProbes() throws IOException {
    for (int bytes = 1; bytes <= 4_096; bytes++) {
      assertThat(limit.allows(bytes)).isTrue();
    }

    assertThat(probes).containsExactly(1_024, 2_048, 4_096);
  }
}
