package io.flotilla.scenarios.compatibility;

import static org.assertj.core.api.Assertions.assertThatCode;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import io.flotilla.node.NodeSettings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An operator may have copied the whole {@code application.conf} of a release. It has every key of that release. */
class ReleasedConfigurationTest {
  static final String FILE = "application.conf";

  @ParameterizedTest
  @MethodSource("io.flotilla.scenarios.compatibility.Levels#released")
  void everyKeyIsStillAccepted(int level) {
    Config operator = ConfigFactory.parseString("flotilla { node.id = n1, persistence.directory = data }").withFallback(
        ConfigFactory.parseFile(Levels.file(level, FILE).toFile(), ConfigParseOptions.defaults().setAllowMissing(false)));

    assertThatCode(() -> NodeSettings.from(operator))
        .as("A released key and its value must stay accepted. Keep the key, and map it to its successor if it has one")
        .doesNotThrowAnyException();
  }
}
