package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.junit.FlotillaTest;
import io.flotilla.junit.TestCluster;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.Installation;
import io.flotilla.scenarios.cluster.Program;
import io.flotilla.scenarios.manual.Links;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Uses the installed archive. These are the tests that run the whole launcher. */
class ArchiveTest {
  private static final String WITH_CACHE = "export XDG_CACHE_HOME=\"$PWD/my cache\"\n";
  private static final String HOME_OF_EXTENSION = "flotilla-junit.home";

  private static Installation installation;
  private Path work;

  @BeforeAll
  static void unpack(@TempDir Path folder) throws Exception {
    installation = Installation.unpack(folder);
    System.setProperty(HOME_OF_EXTENSION, installation.home().toString());
  }

  @AfterAll
  static void cleanUp() throws IOException {
    System.clearProperty(HOME_OF_EXTENSION);
    if (installation != null) {
      installation.deleteLinksToPrograms();
    }
  }

  @BeforeEach
  void createWorkingFolder() throws IOException, InterruptedException {
    work = installation.newWorkingFolder();
  }

  @Test
  @Tag("verify")
  void theArchiveHasLessThan100MegabytesAndRocksDbForTheSupportedPlatforms() throws IOException {
    assertThat(Files.size(Installation.ARCHIVE)).isLessThan(100_000_000);
    String name = jarsIn("lib").filter(jar -> jar.startsWith("rocksdbjni-")).findFirst().orElseThrow();
    try (JarFile jar = new JarFile(installation.home().resolve("lib").resolve(name).toFile())) {
      assertThat(jar.stream().map(JarEntry::getName).filter(entry -> entry.startsWith("librocksdbjni-")))
          .map(entry -> entry.replaceAll("librocksdbjni-|\\..*", ""))
          .containsExactlyInAnyOrder(
              "linux64", "linux64-musl", "linux-aarch64", "linux-aarch64-musl", "osx-x86_64", "osx-arm64");
    }
  }

  @Test
  @Tag("verify")
  void zstdKeepsItsClassesForNewerJavaAndItsLibrariesForTheSupportedPlatforms() throws IOException {
    String name = jarsIn("lib").filter(jar -> jar.startsWith("zstd-jni-")).findFirst().orElseThrow();
    try (JarFile jar = new JarFile(installation.home().resolve("lib").resolve(name).toFile())) {
      assertThat(jar.isMultiRelease()).isTrue();
      assertThat(jar.stream().map(JarEntry::getName)).anyMatch(entry -> entry.matches("META-INF/versions/.*\\.class"))
          .filteredOn(entry -> entry.contains("/libzstd-jni-")).map(entry -> entry.substring(0, entry.lastIndexOf('/')))
          .containsExactlyInAnyOrder("linux/amd64", "linux/aarch64", "darwin/x86_64", "darwin/aarch64");
    }
  }

  @Test
  @Tag("verify")
  void bothProgramsHaveTheJarsOfTheCheckoutAndEachJarIsThereOnce() {
    assertThat(jarsIn("lib")).containsExactlyInAnyOrderElementsOf(namesOf(Program.NODE.jars()));
    assertThat(jarsIn("lib", "lib/cli")).containsExactlyInAnyOrderElementsOf(namesOf(Program.COMMAND.jars()));
  }

  @Test
  @Tag("verify")
  void theListOfLicencesNamesEachLibrary() throws IOException {
    String list = Files.readString(installation.home().resolve("licenses/README.md"));
    String names = Pattern.compile("`([\\w-]+)`[, ]").matcher(list).results().map(name -> name.group(1))
        .collect(Collectors.joining("|"));
    assertThat(jarsIn("lib", "lib/cli")).as("dist/licenses/README.md must name each jar")
        .allMatch(jar -> jar.matches("(flotilla|%s)[-_].*".formatted(names)));
  }

  @Test
  @Tag("verify")
  void eachLinkOfTheManualWorks() throws IOException {
    assertThat(Links.brokenIn(installation.home())).isEmpty();
  }

  @Test
  @Tag("slow")
  @Tag("tools")
  void anOrdinaryUserTakesTheTourOfTheReadme() throws Exception {
    ReadmeTour tour = ReadmeTour.prepare(installation, work);
    try {
      succeed(WITH_CACHE + tour.start());
      assertThat(cachesOf(work)).containsExactlyInAnyOrder("cli.aot", "node.aot");

      assertThat(succeed(WITH_CACHE + tour.commands()))
          .contains("greeting\netcd\n", "\nzookeeper\n", "\n# Files\n", "{\"version\":1,", "hello", "\"status\":412");
      assertThat(work.resolve("backups")).isNotEmptyDirectory();
      assertThat(work.resolve("words/part-r-00000")).isNotEmptyFile();

      ProcessHandle leader = leaderOfG1();
      assertThat(leader.info().commandLine().orElseThrow()).contains("-XX:AOTCache=", "/conf/node.options");
      leader.destroyForcibly();
      assertThat(succeed(WITH_CACHE + """
          ./flotilla kv get greeting
          ./flotilla up --detach > /dev/null
          ./flotilla bench --warmup 0ms --duration 3s --timeout 60s --connections 4 --read-share 0 >&2
          """)).isEqualTo("hello");
    } finally {
      installation.run(work, WITH_CACHE + "./flotilla down");
    }
  }

  @Test
  @Tag("slow")
  @Tag("merge")
  void commandsThatStartTogetherCreateOneCacheAndLeaveTheirInputAlone() throws Exception {
    String out = succeed(WITH_CACHE + """
        echo first | { ./flotilla completion > /dev/null && cat; } &
        echo second | { ./flotilla completion > /dev/null && cat; }
        wait $!
        """);
    assertThat(out.lines()).containsExactlyInAnyOrder("first", "second");
    assertThat(cachesOf(work)).containsExactly("cli.aot");
  }

  @Test
  @Tag("verify")
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU's env")
  void ctrlCDuringATrialRunEndsTheCommandAndLeavesNothing() throws Exception {
    String out = succeed(WITH_CACHE + """
        set -m # The command gets a process group, as in a terminal.
        env --default-signal=INT ./flotilla completion & # A build in the background ignores that signal.
        until compgen -G "$XDG_CACHE_HOME/flotilla/trial.*/*" > /dev/null; do sleep 0.05; done
        kill -INT -- -$!
        wait $! || echo "status $?"
        """);
    assertThat(out).isEqualTo("status 130\n");
    assertThat(cachesOf(work)).isEmpty();
  }

  @Test
  @Tag("verify")
  void theHelpAndTheVersionMakeNoTrialRun() throws Exception {
    assertThat(succeed(WITH_CACHE + "./flotilla --version; ./flotilla --help; ./flotilla up --help")).contains("Flotilla 2.", "--detach");
    assertThat(cachesOf(work)).isEmpty();
  }

  @Test
  @Tag("verify")
  void aNodeMakesNoTrialRun() throws Exception {
    assertThat(succeed(WITH_CACHE + "./flotilla node --help")).contains("--config");
    assertThat(cachesOf(work)).isEmpty();
  }

  @Test
  @FlotillaTest(processes = true)
  @Tag("slow")
  @Tag("merge")
  void theExtensionForJUnitRunsANodeAsAProcess(TestCluster cluster) {
    cluster.client().put("greeting", "hello");
    cluster.crash("n1");
    cluster.restart("n1");
    assertThat(cluster.client().get("greeting").orElseThrow().text()).isEqualTo("hello");
    assertThat(cluster.folder().resolve("n1.log")).isNotEmptyFile();
  }

  /** It also shows that commands need no folder for caches. */
  @Test
  @Tag("verify")
  void bashCompletesCommandsAndOptions() throws Exception {
    String out = succeed("""
        ./flotilla completion > completion.bash
        source completion.bash
        set +e
        offer() {
          COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)) COMP_LINE="$*"
          "$(complete -p flotilla | sed 's/.*-F \\([^ ]*\\).*/\\1/')"
          echo "${COMPREPLY[*]}"
        }
        offer flotilla sim
        offer flotilla kv sc
        offer flotilla up --det
        offer flotilla node --conf
        """);
    assertThat(out.lines()).containsExactly("simulate", "scan", "--detach", "--config");
  }

  private ProcessHandle leaderOfG1() throws Exception {
    JsonNode status = new ObjectMapper().readTree(succeed(WITH_CACHE + "./flotilla status --json"));
    JsonNode group = withId(status.path("groups"), "g1");
    return ProcessHandle.of(withId(status.path("nodes"), group.path("leader").asString()).path("pid").asLong()).orElseThrow();
  }

  private static JsonNode withId(JsonNode list, String id) {
    return list.valueStream().filter(item -> item.path("id").asString().equals(id)).findFirst().orElseThrow();
  }

  private String succeed(String script) throws IOException, InterruptedException {
    Cli.Result result = installation.run(work, script);
    assertThat(result.status()).as("%s%n%s", script, result).isZero();
    return result.out();
  }

  /** The names in the user's folder of caches, without their fingerprints. An empty file marks a failed trial run. */
  private static List<String> cachesOf(Path work) {
    return Stream.of(work.resolve("my cache/flotilla").toFile().listFiles())
        .map(file -> file.getName().replaceFirst("\\d+-", file.length() == 0 ? "empty " : "")).toList();
  }

  private static Stream<String> jarsIn(String... folders) {
    return Stream.of(folders).flatMap(folder -> Stream.of(installation.home().resolve(folder).toFile().list()))
        .filter(name -> name.endsWith(".jar"));
  }

  private static List<String> namesOf(List<Path> jars) {
    return jars.stream().map(jar -> jar.getFileName().toString()).toList();
  }
}
