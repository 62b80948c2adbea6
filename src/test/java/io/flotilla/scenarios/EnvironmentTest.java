package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The command line and a node in the surroundings of cron, containers and scripts. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
@Tag("cluster")
class EnvironmentTest {
  private final int httpPort = LocalCluster.freePorts(2);
  private Path folder;
  private Path foreign;
  private LocalCluster cluster;
  private String upOutput;

  @BeforeAll
  void startWithoutALocale(@TempDir Path temporary) throws IOException, InterruptedException {
    folder = temporary;
    foreign = Files.writeString(Files.createDirectories(folder.resolve("shared/job-1/m-00000-1")).resolve("output"), "mine");
    upOutput = succeed("""
        export LC_ALL=C FLOTILLA_HTTP_PORT=%d FLOTILLA_MAPREDUCE_DIRECTORY=%s FLOTILLA_KV_REQUEST_TIMEOUT=1ms FLOTILLA_ACESS=on
        ./flotilla up --detach --nodes 1 --heap 256m '-D%s' 2>&1
        """.formatted(httpPort, folder.resolve("shared"), LocalCluster.PATIENT));
    cluster = LocalCluster.of(folder.resolve(".flotilla"));
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void aNodeKeepsToItsOwnFolders() throws IOException {
    assertThat(foreign).hasContent("mine");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(cluster.folder().resolve("n1")))).isEqualTo("rwx------");
  }

  @ParameterizedTest
  @ValueSource(strings = {"LC_ALL=C", "env -u LC_ALL LANG=C", "LC_ALL=C.UTF-8", "env -i PATH=/usr/bin:/bin"})
  void everyEnvironmentGivesTheSameBytes(String environment) throws IOException, InterruptedException {
    assertThat(succeed("""
        %1$s ./flotilla kv put city/Köln ö > /dev/null
        printf '\\377' | %1$s ./flotilla kv put city/Käln - > /dev/null
        %1$s ./flotilla kv scan --prefix city/
        %1$s ./flotilla lock é -- echo é.txt
        """.formatted(environment))).isEqualTo("city/Käln\t\\xff\ncity/Köln\tö\né.txt\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kv put bad/$byte 1", "kv put bad/\uFFFD 1", "kv put bad/value $byte", "lock bad -- touch bad$byte",
      "kv export bad$byte"})
  void anArgumentThatIsNotUtf8IsRefused(String command) throws IOException, InterruptedException {
    Cli.Result result = Cli.script(folder, "byte=$(printf '\\377'); LANG=C ./flotilla " + command);

    assertThat(result.status()).isEqualTo(2);
    assertThat(result.err()).hasLineCount(1).contains("the argument '", "must be valid UTF-8");
    assertThat(succeed("./flotilla kv scan --prefix bad/; ls")).doesNotContain("bad");
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "on macOS, the JVM always uses UTF-8")
  void aSystemWithoutTheLocaleRefusesOnlyWhatIsNotAscii() throws IOException, InterruptedException {
    Cli.Result result = Cli.script(folder, """
        sed 's/C[.]UTF-8/missing.UTF-8/' flotilla > without-locale
        bash without-locale kv put plain/Koeln 1 > /dev/null
        bash without-locale kv put plain/Köln 1 || echo "status $?"
        ./flotilla kv scan --prefix plain/
        """);

    assertThat(result.out()).isEqualTo("status 2\nplain/Koeln\t1\n");
    assertThat(result.err()).contains("the argument 'plain/K", "install the locale C.UTF-8");
  }

  @Test
  void aJobReadsCompressedFilesWithAnyName() throws IOException, InterruptedException {
    assertThat(succeed("""
        mkdir in && printf 'crème\\r\\n' > in/crème.txt && printf 'crème brûlée\\r' | gzip > in/brûlée.gz
        LC_ALL=C ./flotilla mr run wordcount --input 'in/*' --output counts --reducers 1 > /dev/null
        ./flotilla mr run grep --input in/*.gz --param pattern=brû --output found --reducers 1 > /dev/null
        cat counts/part-* && cut -f2 found/part-*
        """)).isEqualTo("brûlée\t1\ncrème\t2\ncrème brûlée\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kv get full", "status --json", "--help"})
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux's /dev/full")
  void aCommandFailsIfItsOutputCannotBeWritten(String command) throws IOException, InterruptedException {
    cluster.expect(200, "PUT", "/v1/kv/full", "value");

    Cli.Result result = Cli.script(folder, "./flotilla %s > /dev/full".formatted(command));

    assertThat(result.status()).isEqualTo(1);
    assertThat(result.err()).contains("No space left on device");
  }

  @Test
  void aScanEscapesKeysAndSaysThatMoreFollow() throws IOException, InterruptedException {
    cluster.expect(200, "PUT", "/v1/kv/scan/a%1B%5B2J%0A", "1");
    cluster.expect(200, "PUT", "/v1/kv/scan/b", "2");

    Cli.Result result = Cli.script(folder, "./flotilla kv scan --prefix scan/ --limit 1");

    assertThat(result.out()).isEqualTo("scan/a\\u001b[2J\\n\t1\n");
    assertThat(result.err()).contains("--start 'scan/b'");
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux's /proc")
  void aLockIsHeldUntilItsCommandHasEndedAfterSigterm() throws IOException, InterruptedException {
    Path output = folder.resolve("lock.out");
    Process lock = Cli.start(folder, output, "lock", "slow", "--ttl", "10s", "--", "sh", "-c", "sh -c \"$0\"; echo wrapper", """
        (sleep 600 & echo $! > orphan)
        trap 'echo stopping; until [ -e go ]; do sleep 0.1; done; echo finished; exit' TERM
        echo started; while :; do sleep 0.1; done
        """);
    Await.until("the command runs", () -> Files.readString(output).contains("started"));

    lock.destroy();
    Await.until("the command has the signal", () -> Files.readString(output).contains("stopping"));
    Await.pass(Duration.ofSeconds(11));

    assertThat(cluster.expect(200, "GET", "/v1/locks/slow", "").path("holders")).hasSize(1);
    Files.createFile(folder.resolve("go"));
    lock.waitFor();
    assertThat(output).content().contains("finished");
    Path orphan = Path.of("/proc", Files.readString(folder.resolve("orphan")).strip(), "stat");
    Await.until("the orphan has ended", () -> !Files.exists(orphan) || Files.readString(orphan).contains(") Z "));
  }

  @Test
  void statusWorksWithoutTheFolderOfUp(@TempDir Path elsewhere) throws IOException, InterruptedException {
    Cli.until(result -> result.status() == 0 && result.out().contains("n1") && result.out().contains("meta"),
        elsewhere, "status", "--endpoint", cluster.url("n1").toString());
  }

  @Test
  void upObeysTheVariablesOfANodeUnlessAnOptionOverridesThem() {
    assertThat(cluster.url("n1").getPort()).isEqualTo(httpPort);
    assertThat(cluster.configOf("n1").getString("flotilla.mapreduce.directory")).isEqualTo(folder.resolve("shared").toString());
    assertThat(cluster.configOf("n1").getString("flotilla.kv.request-timeout")).isEqualTo("40 s");
    assertThat(upOutput).contains("FLOTILLA_ACESS has no effect", "Did you mean FLOTILLA_ACCESS?");
  }

  @Test
  void upRefusesAVariableThatFitsOnlyOneNode() throws IOException, InterruptedException {
    Cli.Result up = Cli.script(folder, "FLOTILLA_PERSISTENCE_DIRECTORY=elsewhere ./flotilla up --detach --data other");

    assertThat(up.status()).isEqualTo(2);
    assertThat(up.err()).contains("FLOTILLA_PERSISTENCE_DIRECTORY", "unset the variable");
    assertThat(List.of("elsewhere", "other")).noneMatch(name -> Files.exists(folder.resolve(name)));
  }

  @Test
  void theVariableOfTheEndpointYieldsToOptions(@TempDir Path elsewhere) throws IOException, InterruptedException {
    cluster.expect(200, "PUT", "/v1/kv/endpoint", "1");

    Cli.Result result = Cli.script(elsewhere, """
        export FLOTILLA_ENDPOINT=%s
        ./flotilla kv get endpoint
        ./flotilla kv get endpoint --data '%s/n1'
        export FLOTILLA_ENDPOINT=nonsense
        ./flotilla kv get endpoint --endpoint %1$s
        ./flotilla kv get endpoint --data '%2$s'
        ./flotilla nodes
        """.formatted(cluster.url("n1"), cluster.folder()));

    assertThat(result.out()).isEqualTo("1111");
    assertThat(result.status()).isEqualTo(2);
    assertThat(result.err()).startsWith("Invalid value for the variable FLOTILLA_ENDPOINT: 'nonsense': must be a URL");
  }

  /** Each start fails, and its error shows which value has won. */
  @Test
  void argumentsOverrideVariablesWhichOverrideTheFile() throws IOException, InterruptedException {
    List<String> errors = Cli.script(folder, """
        echo 'flotilla { node.id = FILE, log.format = json }' > order.conf
        ./flotilla node --config order.conf
        export FLOTILLA_NODE_ID=VARIABLE
        ./flotilla node --config order.conf
        FLOTILLA_LOG_FORMAT=text ./flotilla node --config order.conf --id ARGUMENT
        """).err().lines().toList();

    assertThat(errors).satisfiesExactly(
        error -> assertThat(error).startsWith("{\"time\":").contains("\"message\":\"flotilla.node.id = FILE: must be"),
        error -> assertThat(error).startsWith("{\"time\":").contains("\"message\":\"FLOTILLA_NODE_ID = VARIABLE: must be"),
        error -> assertThat(error).startsWith("flotilla node: flotilla.node.id = ARGUMENT: must be"));
  }

  @Test
  void wrongUsageOfANodeIsOneLineOfJsonOnRequest() throws IOException, InterruptedException {
    Cli.Result result = Cli.node(folder, List.of("-Dflotilla.log.format=json", "--config", "missing.conf"));

    assertThat(result.status()).isEqualTo(2);
    assertThat(result.err().lines()).singleElement().asString().startsWith("{\"time\":").contains("missing.conf");
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void accessControlIsOffUntilTheRestartWhichKeepsTheSize() throws IOException, InterruptedException {
    Cli.Result up = Cli.script(folder, "FLOTILLA_ACCESS=on ./flotilla up --detach");
    Cli.Result add = Cli.run(folder, "access", "add", "alice", "--admin", "--token");

    assertThat(up.status()).isEqualTo(1);
    assertThat(List.of(up.err(), add.err())).allMatch(text -> text.contains("Access control is still off"));

    succeed("./flotilla down && ./flotilla up --detach");
    cluster = LocalCluster.of(cluster.folder());
    assertThat(cluster.ids()).containsExactly("n1");
    assertThat(Cli.run(folder, "access", "add", "bob").err()).doesNotContain("still off");
  }

  private String succeed(String script) throws IOException, InterruptedException {
    Cli.Result result = Cli.script(folder, "set -e\n" + script);
    assertThat(result.status()).as(result.err()).isZero();
    return result.out();
  }
}
