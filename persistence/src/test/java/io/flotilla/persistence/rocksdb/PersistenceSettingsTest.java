package io.flotilla.persistence.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;

class PersistenceSettingsTest {
  @Test
  void aMemtableHasAtMostTwoGibibytes() {
    assertThat(withMemtable("2 GiB").memtableBytes()).isEqualTo(2L << 30);
    assertThatThrownBy(() -> withMemtable("2049 MiB")).isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("flotilla.persistence.memtable-size", "2049 MiB");
  }

  private static PersistenceSettings withMemtable(String size) {
    return PersistenceSettings.from(ConfigFactory.parseString("flotilla.persistence { directory = data, memtable-size = %s }".formatted(size))
        .withFallback(ConfigFactory.load()));
  }
}
