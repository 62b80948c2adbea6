package io.flotilla.simulation.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Removes one rule at a time from the product, and checks that one of the expected laws detects this. */
class MutantsTest {
  private static final Path REPOSITORY = Path.of("..").toAbsolutePath().normalize();
  private static final Path MUTANTS = Path.of("src/test/resources/mutants").toAbsolutePath();

  private static final int FIELDS = 6;

  @TempDir
  private static Path temporary;

  private static Map<String, List<String>> found;

  static List<Mutant> mutants() throws IOException {
    return Mutant.allIn(MUTANTS);
  }

  /** Plays the mutants in a separate JVM, because they replace classes. */
  @BeforeAll
  static void hunt() throws IOException, InterruptedException {
    Path output = temporary.resolve("hunt");
    int status = start(agent(), output).waitFor();
    List<String> lines = Files.readAllLines(output);
    assertThat(status).as(String.join("\n", lines)).isZero();
    found = lines.stream().map(line -> List.of(line.split("\t", -1))).filter(line -> line.size() == FIELDS)
        .collect(Collectors.toMap(List::getFirst, line -> line));
  }

  private static Process start(Path agent, Path output) throws IOException {
    // Without the optimizing compiler, because it would have to start again for each mutant.
    List<String> command = List.of(ProcessHandle.current().info().command().orElseThrow(), "-Xmx1g", "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1", "--sun-misc-unsafe-memory-access=allow", "--enable-native-access=ALL-UNNAMED", "-javaagent:" + agent,
        "-cp", System.getProperty("java.class.path"), MutantHunt.class.getName(), REPOSITORY.toString(), MUTANTS.toString());
    return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).redirectOutput(output.toFile()).start();
  }

  private static Path agent() throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", Implant.class.getName());
    manifest.getMainAttributes().putValue("Can-Redefine-Classes", "true");
    Path jar = temporary.resolve("implant.jar");
    try (OutputStream file = Files.newOutputStream(jar); JarOutputStream _ = new JarOutputStream(file, manifest)) {
      return jar;   // contains only the manifest, because the class is on the class path
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("mutants")
  void isDetected(Mutant mutant) {
    List<String> line = found.get(mutant.name());
    assertThat(line).as(mutant.name()).isNotNull();
    assertThat(mutant.laws()).as("%s: %s", mutant.pitfall(), line).contains(line.get(1));
  }
}
