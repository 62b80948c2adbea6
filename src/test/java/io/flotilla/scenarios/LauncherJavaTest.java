package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.flotilla.scenarios.cluster.Await;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the launcher finds Java. Its copy needs a version that no machine has, so it finds only the JDKs of a test. */
class LauncherJavaTest {
  private static final int NEEDED = 999;
  private static final String NONE = "found no JDK " + NEEDED;

  @TempDir
  private Path home;

  @BeforeEach
  void installLauncher() throws IOException {
    Files.createDirectories(home.resolve("archive/lib/cli"));
    String launcher = Files.readString(Path.of("flotilla"));
    write("archive/bin/flotilla", launcher.replaceFirst("NEEDED_JAVA=\\d+", "NEEDED_JAVA=" + NEEDED));
    program("path/mvn", "exit 1");
  }

  @ParameterizedTest
  @ValueSource(strings = {".gradle/jdks/a", ".jenv/versions/a", ".jbang/cache/jdks/a", ".asdf/installs/java/a",
      ".jabba/jdk/a/Contents/Home", "Library/Java/JavaVirtualMachines/a/Contents/Home", "brew/opt/openjdk/libexec",
      "brew/opt/openjdk@999/libexec/openjdk.jdk/Contents/Home"})
  void findsTheJdkOfAnInstaller(String folder) throws Exception {
    jdk(folder, NEEDED);
    assertThat(launch(Map.of("HOMEBREW_PREFIX", home + "/brew"))).isEqualTo(folder);
  }

  @Test
  void findsTheJdkOfAnyVariableThatMavenReads() throws Exception {
    assertThat(launch(Map.of("JAVA_HOME", jdk("old", 17), "JAVA_999_HOME", jdk("new", NEEDED)))).isEqualTo("new");
  }

  @Test
  void findsTheJdkOnWhichMavenRuns() throws Exception {
    program("path/mvn", "echo 'Java version: 999, vendor: Some, Inc., runtime: %s'".formatted(jdk("my jdk", NEEDED)));
    assertThat(launch(Map.of())).isEqualTo("my jdk");
  }

  @Test
  void findsAToolchainOfMavensInstallation() throws Exception {
    program("path/mvn", "echo 'Maven home: %s/maven'".formatted(home));
    write("maven/conf/toolchains.xml", "<jdkHome>%s</jdkHome>".formatted(jdk("shared", NEEDED)));
    assertThat(launch(Map.of())).isEqualTo("shared");
  }

  @Test
  void aToolchainMayUseVariablesButRunsNoCommand() throws Exception {
    jdk("R&D/jdk", NEEDED);
    write(".m2/toolchains.xml", """
        <jdkHome>$(touch ran)${env.UNSET}</jdkHome>
        <jdkHome>${env.HOME}/R&amp;D/${env.NAME}</jdkHome>
        """);
    assertThat(launch(Map.of("NAME", "jdk"))).isEqualTo("R&D/jdk");
    assertThat(home.resolve("ran")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void findsTheFirstFittingToolchainInAnyLayout(int seed) throws Exception {
    String old = jdk("old", 17);
    String other = jdk("other", NEEDED);
    List<String> tokens = List.of("\uFEFF<toolchains>", "<jdkHome>", old, "</jdkHome>", "<jdkHome>",
        jdk("my jdk", NEEDED), "</jdkHome>", "<jdkHome>", other, "</jdkHome>", "</toolchains>");
    List<String> fillers = List.of("", " ", "\n", "\r\n\t", "<!-- é -->", "<!--\n<jdkHome>" + other + "</jdkHome>-->");
    Random random = new Random(seed);
    StringBuilder file = new StringBuilder();
    tokens.forEach(token -> file.append(token).append(fillers.get(random.nextInt(fillers.size()))));
    write(".m2/toolchains.xml", file.toString());

    assertThat(launch(Map.of())).as("%s", file).isEqualTo("my jdk");
  }

  @Test
  void aDamagedFileGivesTheUsualAdvice() throws Exception {
    write(".m2/toolchains.xml", "--><jdkHome>${env.<!--<jdkHome>");
    assertThat(launch(Map.of())).hasLineCount(1).contains(NONE, "JAVA_HOME");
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
    builder.environment().putAll(variables);
    builder.environment().putAll(
        Map.of("HOME", home.toString(), "XDG_CACHE_HOME", "none", "PATH", home + "/path:" + System.getenv("PATH")));
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return output.strip();
  }
}
