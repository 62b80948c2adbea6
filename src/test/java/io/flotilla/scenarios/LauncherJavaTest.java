package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.flotilla.scenarios.cluster.Await;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the launcher finds Java. Its copy needs a version that no machine has, so it accepts only the JDKs of a test. */
class LauncherJavaTest {
  private static final int NEEDED = 999;

  @TempDir
  private Path home;

  @BeforeEach
  void installLauncher() throws IOException {
    Files.createDirectories(home.resolve("archive/lib/cli"));
    String launcher = Files.readString(Path.of("flotilla"));
    write("archive/bin/flotilla", launcher.replaceFirst("NEEDED_JAVA=\\d+", "NEEDED_JAVA=" + NEEDED));
    program("path/java", "exit 1");
  }

  @Test
  void theOrderIsRuntimeThenJavaHomeThenPath() throws Exception {
    Files.createSymbolicLink(Files.createDirectory(home.resolve("links")).resolve("java"), Path.of(jdk("on path", NEEDED), "bin/java"));
    String path = home + "/links:" + System.getenv("PATH");
    assertThat(launch(Map.of("PATH", path))).isEqualTo("on path");
    assertThat(launch(Map.of("PATH", path, "JAVA_HOME", jdk("old", 17)))).isEqualTo("on path");

    Map<String, String> both = Map.of("PATH", path, "JAVA_HOME", jdk("named", NEEDED));
    assertThat(launch(both)).isEqualTo("named");
    jdk("archive/runtime", NEEDED);
    assertThat(launch(both)).isEqualTo("archive/runtime");
  }

  @Test
  void followsTheShimOfAVersionManager() throws Exception {
    shimOf(jdk("my jdk", NEEDED));
    assertThat(launch(Map.of())).isEqualTo("my jdk");
  }

  @Test
  void theErrorNamesEachJavaThatIsTooOld() throws Exception {
    jdk(".sdkman/candidates/java/unused", NEEDED);
    shimOf(jdk("eight", 8));
    write("eight/release", "JAVA_VERSION=\"1.8.0_402\"\n");
    assertThat(launch(Map.of("JAVA_HOME", jdk("old", 17)))).hasLineCount(1)
        .contains("needs Java 999 or newer, but JAVA_HOME has Java 17 in %s/old, PATH has Java 8 in %<s/eight.".formatted(home));
  }

  @Test
  void theErrorSaysWhereThereIsNoJava() throws Exception {
    assertThat(launch(Map.of("JAVA_HOME", "/missing"))).hasLineCount(1).contains("JAVA_HOME has no Java in /missing, PATH has no Java.");
  }

  /** Like a JVM in its first moments, this one has no handler for signals. */
  @ParameterizedTest
  @CsvSource({"TERM, 143", "INT, 130"})
  void asProcessOneTheLauncherEndsOnASignal(String signal, int status) throws Exception {
    Process unshare = startAsProcessOne("exec cat");
    try (Writer input = unshare.outputWriter(StandardCharsets.UTF_8)) {
      input.write("a line\n");
      input.flush();
      assertThat(unshare.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("a line");
      long processOne = unshare.children().findFirst().orElseThrow().pid();
      new ProcessBuilder("bash", "-c", "kill -%s %d".formatted(signal, processOne)).start().waitFor();

      assertThat(unshare.waitFor(Await.LIMIT)).isTrue();
      assertThat(unshare.exitValue()).isEqualTo(status);
    } finally {
      unshare.destroyForcibly();
    }
  }

  @Test
  void asProcessOneTheLauncherHasTheStatusOfTheJvm() throws Exception {
    assertThat(startAsProcessOne("exit 7").waitFor()).isEqualTo(7);
  }

  /** A build in the background ignores SIGINT, and its children would inherit that. */
  private Process startAsProcessOne(String scriptOfJava) throws IOException, InterruptedException {
    String unshare = "env --default-signal unshare --map-root-user --pid --kill-child ";
    assumeTrue(new ProcessBuilder("sh", "-c", unshare + "true").start().waitFor() == 0, "needs unshare, and the right to use it");
    ProcessBuilder builder = new ProcessBuilder((unshare + "bash archive/bin/flotilla --version").split(" ", -1));
    builder.environment().putAll(Map.of("JAVA_HOME", jdk("jdk", NEEDED), "XDG_CACHE_HOME", "none"));
    program("jdk/bin/java", scriptOfJava);
    return builder.directory(home.toFile()).redirectErrorStream(true).start();
  }

  /** Creates a JDK whose {@code java} prints the folder's name, and returns its path. */
  private String jdk(String folder, int version) throws IOException {
    write(folder + "/release", "JAVA_VERSION=\"%d.0.1\"\n".formatted(version));
    program(folder + "/bin/java", "echo '%s'".formatted(folder));
    return home.resolve(folder).toString();
  }

  private void shimOf(String jdk) throws IOException {
    program("path/java", "echo '    java.home = %s' >&2".formatted(jdk));
  }

  private void program(String name, String script) throws IOException {
    assertThat(write(name, "#!/bin/sh\n" + script + "\n").toFile().setExecutable(true)).isTrue();
  }

  private Path write(String name, String content) throws IOException {
    Files.createDirectories(home.resolve(name).getParent());
    return Files.writeString(home.resolve(name), content);
  }

  private String launch(Map<String, String> variables) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("bash", "archive/bin/flotilla", "--version").directory(home.toFile());
    builder.environment().clear();
    builder.environment().putAll(
        Map.of("HOME", home.toString(), "XDG_CACHE_HOME", "none", "PATH", home + "/path:" + System.getenv("PATH")));
    builder.environment().putAll(variables);
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return output.strip();
  }
}
