package io.flotilla.scenarios.build;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Maven;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The programs that compare Flotilla with its peers are outside the build. Without this test, a change could break them unnoticed. */
@Tag("slow")
@Tag("tools")
class BenchmarkSourcesTest {
  private static final Path HELPERS = Path.of("benchmarks/lib").toAbsolutePath();
  private static final Map<String, String> PROFILES = Map.of("spark", "contracts,dataframes");

  @TempDir
  private Path scratch;

  static Stream<String> folders() {
    return Stream.of(HELPERS.toFile().list()).filter(name -> Files.exists(HELPERS.resolve(name).resolve("pom.xml"))).sorted();
  }

  @ParameterizedTest
  @MethodSource("folders")
  void theyCompile(String folder) throws IOException, InterruptedException {
    List<String> classPath = new ArrayList<>(List.of(librariesOf(folder)));
    // The scripts use this folder, which has neither the commands nor the simulation.
    Modules.filesBelow(Path.of("cli/target/lib"), ".jar").forEach(jar -> classPath.add(jar.toString()));
    List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", scratch.resolve("classes").toString(),
        "-cp", String.join(File.pathSeparator, classPath)));
    Modules.filesBelow(HELPERS.resolve(folder), ".java").forEach(source -> arguments.add(source.toString()));

    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);
    int status = ToolProvider.findFirst("javac").orElseThrow().run(writer, writer, arguments.toArray(String[]::new));

    assertThat(status).as("%s", output).isZero();
  }

  private String librariesOf(String folder) throws IOException, InterruptedException {
    Path list = scratch.resolve(folder + ".classpath");
    List<String> arguments = new ArrayList<>(List.of("org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath",
        "-Dmdep.outputFile=" + list));
    if (PROFILES.containsKey(folder)) {
      arguments.add("-P" + PROFILES.get(folder));
    }
    Maven.run(HELPERS.resolve(folder), Maven.localRepository(), scratch.resolve(folder + ".log"), arguments.toArray(String[]::new));
    return Files.readString(list);
  }
}
