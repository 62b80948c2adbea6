package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the script {@code jvm/start-node} with a JVM that only prints its flags and its version. */
@Tag("slow")
@Tag("tools")
class StartNodeTest {
  private static final Path JVM = Path.of("jvm").toAbsolutePath();
  private static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();
  private static final String CACHE = "the classes.aot";

  @TempDir
  private Path folder;

  private record Result(int status, String output) {}

  @ParameterizedTest
  @CsvSource({
    "-Dany=option, G1",
    "-Xmx500m, Serial",
    "-Xmx1g, G1",
    "-Xmx4g -Xmx256m, Serial",
    "-XX:MaxRAM=800m -XX:MaxRAMPercentage=50 -XX:ErgoHeapSizeLimit=0, Serial",
    "-XX:MaxRAM=2g -XX:MaxRAMPercentage=50 -XX:ErgoHeapSizeLimit=0, G1",
    "-Xmx4g -XX:+UseSerialGC, Serial",
    "-Xmx4g -XX:+UseParallelGC, Parallel",
    "-Xmx256m -XX:+UseG1GC, G1",
    "-XX:-UseSerialGC -XX:+UseG1GC, G1",
    "-Xmx4g -XX:-UseG1GC, Serial"})
  void theHeapDecidesUnlessAnOptionNamesTheCollector(String options, String collector) throws Exception {
    String flags = succeed(options, Map.of());

    assertThat(flags).contains("-XX:+Use" + collector + "GC");
    assertThat(flags.contains("-XX:NewRatio=1")).as("a fixed young generation").isEqualTo(collector.equals("Serial"));
  }

  @Test
  void filesAndVariablesOfTheJvmCountToo() throws Exception {
    Files.writeString(folder.resolve("more"), "-XX:+UseParallelGC");

    assertThat(succeed("@more", Map.of())).contains("-XX:+UseParallelGC").doesNotContain("-XX:+UseSerialGC");
    assertThat(succeed("-Dany=option", Map.of("JAVA_TOOL_OPTIONS", "-Xmx2g"))).contains("-XX:+UseG1GC");
    assertThat(succeed("-Xmx2g", Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseSerialGC"))).doesNotContain("-XX:+UseG1GC");
  }

  @ParameterizedTest
  @CsvSource({"-Xmx256m, 256", "-Dany=option, 384", "-Xmx8g, 4224", "-Xmx8g -XX:MaxDirectMemorySize=300m, 300"})
  void theHeapDecidesTheDirectMemoryUnlessAnOptionSetsIt(String options, long mebibytes) throws Exception {
    assertThat(succeed(options, Map.of())).contains("-XX:MaxDirectMemorySize=%d ".formatted(mebibytes << 20));
  }

  @ParameterizedTest
  @CsvSource({"512m, 256", "768m, 384", "1g, 512", "64g, 512"})
  void theDefaultHeapLeavesRoomForTheRestOfTheProcess(String memory, long mebibytes) throws Exception {
    assertThat(succeed("-XX:MaxRAM=" + memory, Map.of())).contains("-XX:MaxHeapSize=%d ".formatted(mebibytes << 20));
  }

  @Test
  void anOptionOverridesTheGoalForPauses() throws Exception {
    assertThat(succeed("-Xmx1g", Map.of())).contains("-XX:MaxGCPauseMillis=50 ");
    assertThat(succeed("-Xmx1g -XX:MaxGCPauseMillis=20", Map.of())).contains("-XX:MaxGCPauseMillis=20 ");
  }

  @Test
  void theDefaultHeapGetsTheGoalForPausesButASmallerOneDoesNot() throws Exception {
    assertThat(succeed("-Dany=option", Map.of())).contains("-XX:MaxGCPauseMillis=50 ");
    assertThat(succeed("-Xmx256m -XX:+UseG1GC", Map.of())).doesNotContain("-XX:MaxGCPauseMillis");
  }

  @Test
  void asksForHugePagesOnlyWhereTheSystemWaitsForThat() throws Exception {
    Path mode = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");
    boolean mustAsk = Files.exists(mode) && Files.readString(mode).contains("[madvise]");
    String option = "-XX:+UseTransparentHugePages";

    assertThat(succeed("-Dany=option", Map.of()).contains(option)).isEqualTo(mustAsk);
    for (String options : List.of("-XX:+UseZGC", "-XX:+UseLargePages", "-XX:-UseLargePages")) {
      assertThat(succeed(options, Map.of())).doesNotContain(option);
    }
  }

  @Test
  void returnsFreedNativeMemoryIfTheSystemHasGlibc() throws Exception {
    Path libraries = Path.of("/proc/self/maps");
    boolean hasGlibc = Files.exists(libraries) && Files.readString(libraries, StandardCharsets.ISO_8859_1).contains("/libc.so.6");
    String enabled = "Periodic native trim enabled";

    assertThat(succeed("-Xlog:trimnative", Map.of()).contains(enabled)).isEqualTo(hasGlibc);
    assertThat(succeed("-Xlog:trimnative", Map.of("JAVA_TOOL_OPTIONS", "-XX:TrimNativeHeapInterval=0"))).doesNotContain(enabled);
  }

  @Test
  void aWrongOptionIsReportedOnce() throws Exception {
    Result result = start("-Xmxhuge", Map.of());

    assertThat(result.status()).isOne();
    assertThat(result.output()).containsOnlyOnce("Invalid maximum heap size: -Xmxhuge");
  }

  @Test
  void aStartDoesNotRotateItsOwnLog() throws Exception {
    succeed("-Xlog:gc:file=gc.log", Map.of());

    assertThat(folder.toFile().list()).containsExactly("gc.log");
  }

  /** With {@code AOTMode=on}, a JVM fails if it cannot use its cache. */
  @Test
  void oneCacheFitsBothCollectorsAndIsLeftOutWhereItCannotFit() throws Exception {
    succeed("-XX:AOTCacheOutput=trial.aot", Map.of());
    Files.move(folder.resolve("trial.aot"), folder.resolve(CACHE));

    for (String heap : List.of("-Xmx256m", "-Xmx1g", "-Xmx31g")) {
      assertThat(succeed(heap + " -XX:AOTMode=on -Xlog:aot", Map.of())).contains("Using AOT-linked classes: true");
    }
    for (String options : List.of("-Xmx32g", "-XX:+UseZGC")) {
      assertThat(succeed(options, Map.of())).contains("starts without the class cache").doesNotContain(CACHE);
    }
  }

  private String succeed(String options, Map<String, String> variables) throws IOException, InterruptedException {
    Result result = start(options, variables);
    assertThat(result.status()).as(result::output).isZero();
    return result.output();
  }

  /** The heap starts small, so the machine need not have the memory. */
  private Result start(String options, Map<String, String> variables) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("bash", JVM.resolve("start-node").toString(), CACHE, JAVA));
    command.addAll(List.of("@" + JVM.resolve("node.options"), "-Xms64m", "-XX:+PrintCommandLineFlags"));
    command.addAll(List.of(options.split(" ", -1)));
    command.add("-version");
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().putAll(variables);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), output);
  }
}
