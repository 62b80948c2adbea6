package io.flotilla.scenarios.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.batch.JobJar;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.LocalCluster;
import io.flotilla.scenarios.cluster.Program;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Does what the guides of commit c516f53 describe, with its unchanged files in {@code src/test/resources/c516f53}. Two nodes
 * run with its whole {@code application.conf}, and with key stores for remoting and HTTP. Its examples run as the JAR file
 * that it has built, and as one that is compiled against today's classes.
 */
@Tag("slow")
@Tag("release")
class FirstReleaseTest {
  private static final Path OLD = Path.of("src/test/resources/c516f53").toAbsolutePath();
  private static final String OLD_JAR = "old.jar";
  private static final String RECOMPILED_JAR = "recompiled.jar";
  private static final List<Process> nodes = new ArrayList<>();

  @TempDir
  private static Path folder;
  private static int httpPort;
  private static int remotingPort;

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    Files.copy(OLD.resolve("flotilla-examples.jar"), folder.resolve(OLD_JAR));
    compileExamples();
    createKeyStores();
    httpPort = LocalCluster.freePorts(4);
    remotingPort = httpPort + 2;
    startNode("n1", 0);
    startNode("n2", 1);
    for (String log : List.of("n1.log", "n2.log")) {
      Await.until(log + " says that its node is ready", () -> Files.readString(folder.resolve(log)).contains(" is ready: "));
    }
  }

  @AfterAll
  static void stop() {
    nodes.forEach(node -> node.destroyForcibly().onExit().join());
  }

  @Test
  void aNodeWarnsOnceOfTheOldKeys() throws IOException {
    assertThat(Files.readAllLines(folder.resolve("n1.log"))).filteredOn(line -> line.contains("earlier release"))
        .singleElement().asString().contains("WARN", "flotilla.raft.thrifty-delay");
  }

  @ParameterizedTest
  @ValueSource(strings = {OLD_JAR, RECOMPILED_JAR})
  void theCounterCountsOverTls(String jar) throws IOException, InterruptedException {
    Files.writeString(folder.resolve("client.conf"), """
        include required(file("%s"))
        flotilla.kv.client.system.pekko.remote.artery {
          transport = tls-tcp
          ssl.config-ssl-engine {
            key-store = "client.p12", key-store-password = "secret", key-password = "secret"
            trust-store = "ca.p12", trust-store-password = "trusted"
          }
        }""".formatted(OLD.resolve("application.conf")));
    String key = "visits of " + jar;
    Await.until("the count is 41", () -> flotilla("kv", "put", key, "41").status() == 0);

    String output = jdk("java", "-XX:TieredStopAtLevel=1", "-Dconfig.file=client.conf", "-cp", classPath(folder.resolve(jar)),
        "com.example.counter.Counter", "127.0.0.1:" + remotingPort, key);

    assertThat(output.lines()).contains("42");
    Await.until("the count is 42", () -> flotilla("kv", "get", key).out().strip().equals("42"));
  }

  @ParameterizedTest
  @ValueSource(strings = {OLD_JAR, RECOMPILED_JAR})
  void theJobFindsAnagrams(String jar) throws IOException, InterruptedException {
    Files.writeString(folder.resolve("book.txt"), "Stale tales of evil\nlive on, stale as ever\n");
    Path output = folder.resolve("anagrams-" + jar);

    Cli.Result run = flotilla("mr", "run", "com.example.anagrams.Anagrams", "--jar", jar, "--param", "min-letters=4",
        "--input", "book.txt", "--output", output.toString(), "--reducers", "1");

    assertThat(run.status()).as(run.err()).isZero();
    assertThat(Files.readAllLines(output.resolve("part-r-00000"))).containsExactly("aelst\tstale,tales", "eilv\tevil,live");
  }

  /** Compiles the tests of the examples too, because they implement interfaces of the API. */
  private static void compileExamples() throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(List.of("-J-XX:TieredStopAtLevel=1", "-proc:none", "-d", "classes", "-cp",
        classPath(JobJar.holding(Test.class), JobJar.holding(ParameterizedTest.class), JobJar.holding(Assertions.class))));
    try (Stream<Path> files = Files.walk(OLD.resolve("examples"))) {
      files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
    }
    jdk("javac", arguments.toArray(String[]::new));
    jdk("jar", "--create", "--file", RECOMPILED_JAR, "-C", "classes", ".");
  }

  /** The certificates have no DNS name in common, which PEM files would need. */
  private static void createKeyStores() throws IOException, InterruptedException {
    for (String name : List.of("node", "client")) {
      keytool("-genkeypair -keyalg EC -keystore %1$s.p12 -storepass secret -dname CN=%1$s -ext san=ip:127.0.0.1", name);
      keytool("-exportcert -rfc -keystore %1$s.p12 -storepass secret -file %1$s.pem", name);
      keytool("-importcert -noprompt -alias %1$s -file %1$s.pem -keystore ca.p12 -storepass trusted", name);
    }
  }

  private static void keytool(String arguments, String name) throws IOException, InterruptedException {
    jdk("keytool", ("-J-XX:TieredStopAtLevel=1 " + arguments.formatted(name)).split(" "));
  }

  private static void startNode(String id, int index) throws IOException {
    Files.writeString(folder.resolve(id + ".conf"), """
        include required(file("%s"))
        flotilla {
          http { port = %d, tls { key-store = "node.p12", password = "secret" } }
          remoting.port = %d
          remoting.tls { key-store = "node.p12", password = "secret", trust-store = "ca.p12", trust-store-password = "trusted" }
          cluster.initial-nodes = [{ id = n1, host = "127.0.0.1", port = %d }, { id = n2, host = "127.0.0.1", port = %d }]
        }""".formatted(OLD.resolve("application.conf"), httpPort + index, remotingPort + index, remotingPort, remotingPort + 1));
    nodes.add(Cli.start(folder, folder.resolve(id + ".log"), "node", "--id", id, "--data", id, "--config", id + ".conf"));
  }

  private static Cli.Result flotilla(String... arguments) throws IOException, InterruptedException {
    Stream<String> endpoint = Stream.of("--endpoint", "https://127.0.0.1:" + httpPort, "--cacert", "node.pem", "--data", "n1");
    return Cli.run(folder, Stream.concat(Stream.of(arguments), endpoint).toArray(String[]::new));
  }

  private static String classPath(Path... more) {
    return Stream.concat(Program.NODE.jars().stream(), Stream.of(more)).map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Runs a program of the JDK, and returns its output. */
  private static String jdk(String program, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", program).toString()));
    command.addAll(List.of(arguments));
    Path output = Files.createTempFile(folder, program, ".out");
    Process process = new ProcessBuilder(command).directory(folder.toFile())
        .redirectErrorStream(true).redirectOutput(output.toFile()).start();
    if (!process.waitFor(Await.LIMIT.toSeconds(), TimeUnit.SECONDS)) {
      process.destroyForcibly();
    }
    assertThat(process.waitFor()).as("%s: %s", program, Files.readString(output)).isZero();
    return Files.readString(output);
  }
}
