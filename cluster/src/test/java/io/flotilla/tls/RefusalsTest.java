package io.flotilla.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefusalsTest {
  private final List<String> log = new ArrayList<>();
  private long nanos;

  @Test
  void allAreCountedAndTenDifferentOnesAreLoggedInAMinute() {
    Refusals refusals = new Refusals("flooded", () -> nanos, log::add);
    for (int attempt = 0; attempt < 100; attempt++) {
      refusals.report("host-" + attempt / 2, "CN=bob", "expired");
    }
    assertThat(log).hasSize(10).doesNotHaveDuplicates();

    nanos += Duration.ofMinutes(1).toNanos();
    refusals.report("host-0", "CN=bob", "expired");

    assertThat(log).hasSize(11).last().isEqualTo("flooded: refused CN=bob at host-0: expired");
    assertThat(Refusals.countOf("flooded").longValue()).isEqualTo(101);
  }

  @Test
  void aSubjectStaysOneShortLine() {
    new Refusals("port", () -> nanos, log::add).report("", "CN=a\nb" + "c".repeat(30_000), "unknown CA");

    assertThat(log.getFirst()).hasSizeLessThan(400)
        .startsWith("port: refused CN=a\\nbc").endsWith("c... at an unknown address: unknown CA");
  }
}
