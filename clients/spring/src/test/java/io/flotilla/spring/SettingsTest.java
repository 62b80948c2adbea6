package io.flotilla.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class SettingsTest {
  @Test
  void theMetadataForIdesAndTheManualListEachSetting() throws IOException {
    Path file = Path.of("src/main/resources/META-INF/spring-configuration-metadata.json");
    JsonNode metadata = new ObjectMapper().readTree(file.toFile());
    assertThat(metadata.findValuesAsString("name")).filteredOn(name -> name.startsWith("flotilla.")).isEqualTo(Settings.ALL);

    List<String> manual = Files.readAllLines(Path.of("../../docs/spring.md"));
    for (JsonNode setting : metadata.get("properties")) {
      String row = "| `%s` | %s".formatted(setting.get("name").asString(), setting.path("defaultValue").asString());
      assertThat(manual).as(row).anyMatch(line -> line.startsWith(row));
    }
  }

  @Test
  void theSettingsOfANodeAreKnownAndHaveOtherNames() {
    Set<String> blocks = ConfigFactory.defaultReferenceUnresolved().resolve().getObject("flotilla").keySet();
    assertThat(Settings.NODE_BLOCKS).containsExactlyInAnyOrderElementsOf(blocks);
    assertThat(Settings.ALL).noneMatch(name -> blocks.contains(name.split("\\.", -1)[1]));
  }
}
