package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.Contact;
import io.flotilla.settings.SettingsReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Options such as {@code -Dflotilla.mapreduce.folders.0=/data} give a list. */
class ListPropertiesTest {
  private static final String NODE = """
      flotilla.node.id=n1
      flotilla.persistence.directory=data
      flotilla.cluster.initial-nodes.0.id=n1
      flotilla.cluster.initial-nodes.0.host=127.0.0.1
      flotilla.cluster.initial-nodes.0.port=7355
      """;

  @Test
  void numberedPropertiesAreAList() throws IOException {
    NodeSettings settings = read("""
        flotilla.mapreduce.folders.10=/usr
        flotilla.mapreduce.folders.2=/var
        flotilla.http.cached-prefixes.0=
        """);

    SettingsReader reader = SettingsReader.of(settings.config());
    assertThat(settings.contacts()).containsExactly(new Contact("n1", "127.0.0.1", 7355));
    assertThat(reader.absolutePaths("flotilla.mapreduce.folders")).containsExactly(Path.of("/var"), Path.of("/usr"));
    assertThat(reader.prefixes("flotilla.http.cached-prefixes")).containsExactly("");
  }

  @Test
  void eachSuperUserIsAnEntry() {
    assertThatThrownBy(() -> read("""
        flotilla.zookeeper.port=2181
        flotilla.zookeeper.super-users.0=sasl:admin
        flotilla.zookeeper.super-users.1=wrong
        """)).hasMessageContaining("super-users, entry 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mapreduce.folders.first", "mapreduce.folders.01", "mapreduce.folders.-1", "mapreduce.slots.0",
      "mapreduce.folder.0", "cluster.initial-nodes.0.zone"})
  void anyOtherKeyStaysUnknown(String key) {
    assertThatThrownBy(() -> read("flotilla." + key + "=1")).hasMessageStartingWith("unknown setting");
  }

  private static NodeSettings read(String more) throws IOException {
    Properties properties = new Properties();
    properties.load(new StringReader(NODE + more));
    return NodeSettings.from(ConfigFactory.parseProperties(properties));
  }
}
