package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("verify")
class NodeClassPathTest {
  private static final String NEVER_ON_A_NODE =
      "(io/flotilla/(cli|convert|simulation|bench|terminal|signer)|org/junit|org/assertj|org/apache/pekko/(actor/testkit|testkit|persistence/testkit))/.*";

  @Test
  void theClassPathOfANodeContainsNoToolsAndNoTestCode() throws IOException {
    assertThat(packages(Program.NODE)).noneMatch(name -> name.matches(NEVER_ON_A_NODE)).anyMatch(name -> name.startsWith("io/flotilla/node/"));
    assertThat(packages(Program.COMMAND)).anyMatch(name -> name.matches(NEVER_ON_A_NODE));
  }

  private static Set<String> packages(Program program) throws IOException {
    Set<String> packages = new TreeSet<>();
    for (Path jar : program.jars()) {
      try (JarFile file = new JarFile(jar.toFile())) {
        file.stream().map(entry -> entry.getName().substring(0, entry.getName().lastIndexOf('/') + 1)).forEach(packages::add);
      }
    }
    return packages;
  }
}
