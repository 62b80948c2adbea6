package io.flotilla.scenarios.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.flotilla.scenarios.cluster.Cli;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeperMain;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * zkCli, kazoo and the C client, each in a process of its own. Their tours are in {@code src/test/resources/zookeeper}.
 * A tour is skipped without its client, unless {@code FLOTILLA_REQUIRE_ZOOKEEPER_CLIENTS} is set.
 */
@Tag("slow")
@Tag("zookeeper")
class ToursTest {
  /** Only this Python sees Debian's packages. */
  private static final String PYTHON = "/usr/bin/python3";
  private static final String PROMPT = "> ";

  @TempDir
  static Path folder;

  private static ZooKeeperCluster cluster;

  @BeforeAll
  static void start() throws IOException {
    Path users = Files.writeString(folder.resolve("sasl-users"), "tourist:open sesame\n");
    cluster = ZooKeeperCluster.start(folder.resolve("data"), 1, "flotilla.zookeeper.sasl-users=" + users);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  /** Another thread prints the events. So a {@code sync} follows them in the transcript: its answer passes through that thread. */
  @Test
  void zkCliPrintsItsTranscript() throws Exception {
    List<String> transcript = Files.readAllLines(copy("zkcli.txt"));
    Path commands = Files.write(folder.resolve("commands"),
        transcript.stream().filter(line -> line.startsWith(PROMPT)).map(line -> line.substring(PROMPT.length())).toList());

    Cli.Result result = Cli.run(program(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-Dflotilla.log.level=OFF", "-Dstdout.encoding=UTF-8", "-Dstderr.encoding=UTF-8",
        "-cp", System.getProperty("java.class.path"), ZooKeeperMain.class.getName(),
        "-waitforconnection", "-timeout", "40000", "-server", cluster.connectionString())
        .redirectInput(commands.toFile()).redirectErrorStream(true));

    Stream<String> printed = result.out().lines().dropWhile(line -> !line.startsWith("JLine support")).skip(1)
        .filter(line -> !line.isEmpty()).map(line -> line.replaceFirst("(Zxid =|time =|zxid:) .*", "$1 …"));
    assertThat(printed).as("%s", result.out())
        .containsExactlyElementsOf(transcript.stream().filter(line -> !line.startsWith(PROMPT)).toList());
    assertThat(result.status()).isZero();
  }

  @Test
  void kazooPassesItsTour() throws Exception {
    assumeInstalled("python3-kazoo and python3-pure-sasl", PYTHON + " -c 'import kazoo, puresasl'");

    Cli.Result result = Cli.run(program(PYTHON, copy("kazoo_tour.py").toString(), cluster.connectionString()));

    assertThat(result.status()).as("%s", result.err()).isZero();
    assertThat(result.err()).containsPattern("Ran [1-9]\\d* tests");
  }

  @Test
  void kazooKnowsTheLegacyErrors() throws Exception {
    assumeInstalled("python3-kazoo and python3-pure-sasl", PYTHON + " -c 'import kazoo, puresasl'");
    try (ZooKeeperCluster small = ZooKeeperCluster.start(folder.resolve("small"), 1, "flotilla.zookeeper.legacy-errors=on",
        "flotilla.raft.max-state-size=4 MiB", "flotilla.access=on", "flotilla.zookeeper.sasl-users=" + folder.resolve("sasl-users"))) {

      Cli.Result result = Cli.run(program(PYTHON, copy("kazoo_errors.py").toString(), small.connectionString()));

      assertThat(result.out().lines()).as("%s", result.err())
          .containsExactly("SystemZookeeperError", "UnimplementedError", "deleted: True", "AuthFailedError");
    }
  }

  @Test
  void theClientForCPrintsItsTranscript() throws Exception {
    assumeInstalled("gcc and libzookeeper-mt-dev", "echo '#include <zookeeper/zookeeper.h>' | gcc -E -");
    Cli.Result compiled =
        Cli.run(program("gcc", "-Wall", "-Werror", "-pthread", "-o", "tour", copy("tour.c").toString(), "-lzookeeper_mt"));
    assertThat(compiled.status()).as("%s", compiled.err()).isZero();

    Cli.Result result = Cli.run(program(folder.resolve("tour").toString(), cluster.connectionString()));

    assertThat(result.out()).as("%s", result.err()).isEqualTo(Files.readString(copy("tour.txt"), UTF_8));
    assertThat(result.status()).isZero();
  }

  private static void assumeInstalled(String packages, String check) throws IOException, InterruptedException {
    boolean isRequired = System.getenv().containsKey("FLOTILLA_REQUIRE_ZOOKEEPER_CLIENTS");
    assumeTrue(isRequired || Cli.run(program("sh", "-c", check)).status() == 0, "needs Debian's " + packages);
  }

  private static ProcessBuilder program(String... command) {
    return new ProcessBuilder(command).directory(folder.toFile());
  }

  private static Path copy(String resource) throws IOException {
    try (InputStream content = ToursTest.class.getResourceAsStream("/zookeeper/" + resource)) {
      return Files.write(folder.resolve(resource), content.readAllBytes());
    }
  }
}
