package io.flotilla.scenarios.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.scenarios.cluster.Await;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs {@link CheckedWork} or {@link CheckedThinWork} in its own JVM, with the jars of any version. */
public final class WorkProcess implements AutoCloseable {
  private static final int ROUNDS_PER_STEP = 3;

  private final Path output;
  private final Process process;

  /** Starts the program. Its output goes into a file in the folder. */
  public WorkProcess(Class<?> program, String jars, List<String> nodes, Path folder) throws IOException {
    String tests = program.getProtectionDomain().getCodeSource().getLocation().getPath();
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx128m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "--sun-misc-unsafe-memory-access=allow",
        "-cp", jars + File.pathSeparator + tests, program.getName()));
    command.addAll(nodes);
    output = folder.resolve(program.getSimpleName() + ".out");
    process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile()).start();
  }

  /** Waits until each kind of the program's work has advanced. */
  public void awaitWork() throws IOException {
    long wanted = rounds() + ROUNDS_PER_STEP;
    Await.until("the client of %s advances or fails".formatted(output), () -> rounds() >= wanted || !process.isAlive());
    assertThat(process.isAlive()).as(Files.readString(output)).isTrue();
  }

  private long rounds() throws IOException {
    return Files.readString(output).lines().filter("round"::equals).count();
  }

  /** Lets the program compare the store with what was acknowledged, and end. */
  public void verify() throws IOException {
    process.getOutputStream().close();
    Await.until("the client of %s has checked its work".formatted(output), () -> !process.isAlive());
    assertThat(Files.readAllLines(output)).contains("verified").noneMatch(line -> line.contains("failed:") && !line.startsWith("retry after:"));
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
