package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.flotilla.files.node.FileSettings;
import org.junit.jupiter.api.Test;

class FileSettingsTest {
  @Test
  void aStepOfTheLifecycleRulesScansAtLeastOneVersion() {
    assertThat(withStep(7).lifecycleStep()).isEqualTo(7);
    assertThatThrownBy(() -> withStep(0)).hasMessageContaining("flotilla.files.lifecycle-step");
  }

  private static FileSettings withStep(int versions) {
    return FileSettings.from(ConfigFactory.parseString("flotilla.files.lifecycle-step = " + versions).withFallback(ConfigFactory.load()));
  }
}
