package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.core.spi.FilterReply;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RepeatedWarningsTest {
  private final AtomicLong nanos = new AtomicLong();
  private final RepeatedWarnings filter = new RepeatedWarnings(nanos::get);

  @Test
  void theSameWarningIsLoggedOnceAMinute() {
    assertThat(isLogged(Level.WARN, "n1")).isTrue();
    assertThat(isLogged(Level.WARN, "n1")).isFalse();
    assertThat(isLogged(Level.WARN, "n2")).isTrue();
    nanos.addAndGet(Duration.ofSeconds(59).toNanos());
    assertThat(isLogged(Level.WARN, "n1")).isFalse();
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    assertThat(isLogged(Level.WARN, "n1")).isTrue();
  }

  @Test
  void informationIsAlwaysLogged() {
    assertThat(List.of(isLogged(Level.INFO, "n1"), isLogged(Level.INFO, "n1"))).containsOnly(true);
  }

  private boolean isLogged(Level level, String node) {
    return filter.decide(null, null, level, "{} is foreign", new Object[] {node}, null) != FilterReply.DENY;
  }
}
