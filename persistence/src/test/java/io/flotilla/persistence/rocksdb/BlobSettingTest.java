package io.flotilla.persistence.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlobSettingTest {
  @ParameterizedTest
  @CsvSource({"on, 1, true", "off, 7, false", "auto, 6, false", "auto, 7, true"})
  void blobFilesFollowTheSettingAndTheLevel(String setting, int level, boolean isOn) {
    Config config = ConfigFactory.parseString("flotilla.persistence.blob-files = " + setting).withFallback(ConfigFactory.load());

    assertThat(PersistenceSettings.blobUse(config).isOnAt(level)).isEqualTo(isOn);
  }
}
