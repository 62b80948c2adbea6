package io.flotilla.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class MeterMirrorTest {
  private final MeterRegistry node = new SimpleMeterRegistry();
  private final MeterRegistry application = new SimpleMeterRegistry();
  private final MeterMirror mirror = new MeterMirror(application, "n1");

  @Test
  void countersAndTimersAreLiveBetweenUpdates() {
    node.counter("flotilla.moves").increment();
    node.timer("flotilla.sync").record(Duration.ofSeconds(1));
    mirror.show(node.getMeters());
    node.counter("flotilla.moves").increment();
    node.timer("flotilla.sync").record(Duration.ofSeconds(2));

    assertThat(application.get("flotilla.moves").functionCounter().count()).isEqualTo(2);
    assertThat(application.get("flotilla.sync").functionTimer().mean(TimeUnit.SECONDS)).isEqualTo(1.5);
  }

  @Test
  void aCopyFollowsAReplacedGaugeAndEndsWithIt() {
    Gauge.builder("flotilla.term", () -> 1).register(node);
    mirror.show(node.getMeters());
    Gauge copy = application.get("flotilla.term").gauge();
    node.clear();
    Gauge.builder("flotilla.term", () -> 2).register(node);
    mirror.show(node.getMeters());
    assertThat(copy.value()).isEqualTo(2);

    node.clear();
    mirror.show(node.getMeters());
    assertThat(application.getMeters()).isEmpty();
  }

  @Test
  void aRefusedMeterDoesNotAffectOthersAndALateUpdateAddsNothing() {
    application.config().meterFilter(MeterFilter.deny(id -> {
      if (id.getName().equals("flotilla.bad")) {
        throw new IllegalArgumentException("refused");
      }
      return false;
    }));
    node.counter("flotilla.bad").increment();
    node.counter("flotilla.good").increment();
    mirror.show(node.getMeters());
    assertThat(application.getMeters()).map(Meter::getId).map(Meter.Id::getName).containsExactly("flotilla.good");

    mirror.close();
    mirror.show(node.getMeters());
    assertThat(application.getMeters()).isEmpty();
  }
}
