package io.flotilla.scenarios.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.node.LocalToken;
import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import io.flotilla.scenarios.cluster.Program;
import io.flotilla.scenarios.cluster.Release;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the unchanged examples of the last release against today's node. */
@Tag("slow")
@Tag("release")
class ReleasedExamplesTest {
  static final String SOURCES = "examples.zip";

  private static SingleNode node;
  private static Path nodeFolder;

  @TempDir
  private Path folder;

  @BeforeAll
  static void start(@TempDir Path shared) throws IOException {
    nodeFolder = SingleNode.dataIn(shared);
    node = new SingleNode(shared, 1, "access = off", List.of()); // The example of the thin client has no token.
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void theyCompileWithTodaysJars() throws IOException {
    Path sources = Zips.unpack(Levels.file(Levels.LAST, SOURCES), folder.resolve("src"));
    Path classes = folder.resolve("classes");
    // The tests of the examples implement KvClient and MapContext, so they are compiled too.
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-cp", System.getProperty("java.class.path"), "-d", classes.toString()));
    try (Stream<Path> files = Files.walk(sources)) {
      files.filter(Files::isRegularFile).map(Path::toString).forEach(arguments::add);
    }
    compile(arguments);
  }

  @Test
  void theyRunWithTheJarsOfTheirRelease() throws Exception {
    Release release = Release.ofLevel(Levels.LAST);

    runAll(release.clientClassPath(), release.examplesJar());
  }

  @Test
  void theirClassesRunWithTodaysJars() throws Exception {
    Path jar = Release.ofLevel(Levels.LAST).examplesJar();

    runAll(withTodaysJars(jar), jar);
  }

  @Test
  void aProgramOfOnlyTheJournalPluginKeepsItsClassesAndItsData() throws Exception {
    String released = Release.ofLevel(Levels.LAST).clientClassPath();
    compile(List.of("-proc:none", "-cp", released, "-d", folder.toString(), "src/test/resources/journal-program/Diary.java"));
    String today = Program.NODE.jars().stream().filter(jar -> jar.getFileName().toString().matches("(?!flotilla-).*|flotilla-(base|persistence)-.*"))
        .map(Path::toString).collect(Collectors.joining(File.pathSeparator));

    assertThat(addToDiary(released, "old")).contains("[old]");
    assertThat(addToDiary(today, "new")).contains("[old, new]");
  }

  private String addToDiary(String classPath, String entry) throws IOException, InterruptedException {
    Cli.Result result = Cli.run(new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-cp", classPath + File.pathSeparator + folder, "Diary", entry).directory(folder.toFile()));
    assertThat(result.status()).as("%s", result).isZero();
    return result.out();
  }

  private static String withTodaysJars(Path jar) {
    return Stream.concat(Program.COMMAND.jars().stream(), Stream.of(jar)).map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static void compile(List<String> arguments) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);
    int status = ToolProvider.findFirst("javac").orElseThrow().run(writer, writer, arguments.toArray(String[]::new));
    assertThat(status).as("Released programs must compile unchanged, so keep what they use:%n%s", output).isZero();
  }

  private void runAll(String classPath, Path jar) throws IOException, InterruptedException {
    String name = folder.getFileName().toString();
    command("kv", "put", name, "41");
    awaitLine(classPath, "42", "com.example.counter.Counter", node.contact(), name);

    command("kv", "put", "config/task", name);
    awaitLine(classPath, "token \\d+: did " + name, "com.example.scheduler.Scheduler", node.contact(), name);

    awaitLine(classPath, "[1-9]\\d* of 200 transfers committed, total: Committed\\[\\w+=10000]",
        "com.example.bank.Transfers", node.contact());

    command("kv", "put", "stock/lamp", "3");
    awaitLine(classPath, name + ": one lamp, 2 left", "com.example.shop.Shop", node.url().toString(), name, "lamp");

    Files.writeString(folder.resolve("words.txt"), "Least of all stale tales\n");
    command("mr", "run", "com.example.anagrams.Anagrams", "--jar", jar.toString(), "--input", "words.txt",
        "--output", "anagrams", "--reducers", "1");
    assertThat(folder.resolve("anagrams/part-r-00000")).hasContent("aelst\tleast,stale,tales");
  }

  private void command(String... arguments) throws IOException, InterruptedException {
    Stream<String> target = Stream.of("--endpoint", node.url().toString(), "--timeout", "60",
        "--token-file", nodeFolder.resolve(LocalToken.FILE).toString());
    Cli.Result result = Cli.run(folder, Stream.concat(Stream.of(arguments), target).toArray(String[]::new));
    assertThat(result.status()).as("%s: %s", List.of(arguments), result).isZero();
  }

  /** Runs an example until it prints this line. Most examples never end by themselves. */
  private void awaitLine(String classPath, String line, String... program) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", classPath));
    command.addAll(List.of(program));
    Path output = folder.resolve(program[0] + ".out");
    Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      Await.until("%s has the line %s".formatted(output, line),
          () -> !process.isAlive() || Files.readAllLines(output).stream().anyMatch(printed -> printed.matches(line)));
      assertThat(Files.readAllLines(output)).as(program[0]).anyMatch(printed -> printed.matches(line), line);
    } finally {
      process.destroyForcibly().waitFor();
    }
  }
}
