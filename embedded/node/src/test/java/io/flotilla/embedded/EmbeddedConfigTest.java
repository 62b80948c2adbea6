package io.flotilla.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EmbeddedConfigTest {
  private static final String ARTERY = "pekko.remote.artery";

  @TempDir
  private Path folder;

  @Test
  void theOrderOfTheClassPathDoesNotMatter() throws IOException {
    List<URL> files = references();
    assertThat(read(files.reversed(), "").getConfig(ARTERY)).isEqualTo(read(files, "").getConfig(ARTERY));
  }

  @Test
  void theApplicationCanSetTheSizeOfMessages() throws IOException {
    String key = ARTERY + ".advanced.maximum-frame-size";
    assertThat(read(references().reversed(), key + " = 3 MiB").getBytes(key)).isEqualTo(3 << 20);
  }

  @Test
  void anotherLibraryMayUseASystemProperty() throws IOException {
    List<URL> files = references();
    files.add(Files.writeString(folder.resolve("reference.conf"), "library.folder = ${user.dir}").toUri().toURL());
    assertThat(read(files, "").getString("library.folder")).isEqualTo(System.getProperty("user.dir"));
  }

  @Test
  void theSystemPropertiesOfSpringsClientAreNotTheNodes() {
    Map<String, String> client = Map.of("flotilla.urls", "http://127.0.0.1:8080", "flotilla.ssl.bundle", "own");
    String origin = ConfigFactory.systemProperties().origin().description();
    assertThat(read(ConfigFactory.parseMap(client, origin), "").hasPath("flotilla.urls")).isFalse();
    assertThatThrownBy(() -> read(ConfigFactory.parseMap(client, "a file"), "")).hasMessageContaining("unknown setting");
  }

  private List<URL> references() throws IOException {
    return Collections.list(getClass().getClassLoader().getResources("reference.conf"));
  }

  private Config read(Config additional, String pekko) {
    return EmbeddedConfig.read(additional.withFallback(Nodes.config(folder, 7355, "")), ConfigFactory.parseString(pekko),
        new ApplicationFrontend(Map.of(), Map.of(), Set.of(), ContextLoader.FLOTILLA)).config();
  }

  private Config read(List<URL> references, String pekko) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(new ClassLoader(before) {
      @Override
      public Enumeration<URL> getResources(String name) throws IOException {
        return name.equals("reference.conf") ? Collections.enumeration(references) : super.getResources(name);
      }
    });
    try {
      return read(ConfigFactory.empty(), pekko);
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
