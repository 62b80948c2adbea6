package io.flotilla.scenarios.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.flotilla.scenarios.cluster.Await;
import io.flotilla.scenarios.cluster.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Without root or one of the soak's programs, a run is skipped, unless {@code FLOTILLA_REQUIRE_SOAK} is set. */
@Tag("slow")
@Tag("soak")
@Isolated("the hosts need all cores")
class SoakTest {
  private static final String SCRIPT = Path.of("benchmarks/soak").toAbsolutePath().toString();
  private static final String REFUSAL = "The soak has changed nothing, because it needs:";
  /** A new cluster's heap grows for some minutes. In a shorter run, that can look like a leak. */
  private static final int FAULT_MINUTES = Integer.getInteger("soak.minutes", 10);
  private static final long LIMIT_MINUTES = FAULT_MINUTES + 25L;

  @TempDir
  private Path folder;
  private Path work;
  private Path report;
  private Path output;
  private Process soak;

  @BeforeEach
  void chooseFolders() throws IOException {
    work = Files.createDirectory(folder.resolve("the disks"));
    report = folder.resolve("the report");
    output = folder.resolve("output");
  }

  @AfterEach
  void stop() throws InterruptedException {
    if (soak != null) {
      soak.destroy();
      soak.waitFor();
    }
  }

  @Test
  void someMinutesOfFaultsPassAllChecks() throws Exception {
    start(Integer.toString(FAULT_MINUTES), "1");

    assertThat(soak.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES)).as(Files.readString(output)).isTrue();
    skipIfRefused();
    assertThat(soak.exitValue()).as(Files.readString(output)).isZero();
    assertThat(report.resolve("report.html")).content().contains("soak has passed", "power cut of all hosts", "frozen disk of",
        "blocked log of", "the replicas of each group are equal", "<svg");
    assertThat(work).isEmptyDirectory();
  }

  @Test
  void aSignalLeavesNothingBehind() throws Exception {
    List<String> loopsBefore = loopDevices();
    start("5", "1");
    Path log = report.resolve("logs/n3.log");
    for (long second = 0; second < LIMIT_MINUTES * 60 && soak.isAlive() && !Files.exists(log); second++) {
      soak.waitFor(1, TimeUnit.SECONDS);
    }
    skipIfRefused();
    Await.until("a node is ready", () -> Files.readString(log).contains("is ready"));
    List<ProcessHandle> processes = soak.descendants().toList();
    assertThat(loopDevices()).hasSize(loopsBefore.size() + 4);
    freezeDiskOfFirstHost(processes);

    soak.destroy();

    assertThat(soak.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES)).isTrue();
    assertThat(soak.exitValue()).isEqualTo(130);
    assertThat(processes).hasSizeGreaterThan(4).noneMatch(process -> process.info().command().isPresent());
    assertThat(loopDevices()).isEqualTo(loopsBefore);
    assertThat(work).isEmptyDirectory();
  }

  @Test
  void missingProgramsAreNamedBeforeAnythingIsChanged() throws Exception {
    assumeFalse(Files.exists(Path.of("/usr/sbin/unshare")), "needs a system whose /usr/sbin is not /usr/bin");
    Path programs = Files.createDirectory(folder.resolve("bin"));
    for (String program : List.of("dirname", "realpath", "ls", "uname", "id", "date")) {
      Files.createSymbolicLink(programs.resolve(program), Path.of("/usr/bin", program));
    }
    ProcessBuilder builder = command();
    builder.environment().put("PATH", programs.toString());

    Cli.Result result = Cli.run(builder);

    assertThat(result.status()).isEqualTo(2);
    assertThat(result.err()).contains(REFUSAL, "the program unshare (Debian's package util-linux)", "the program openssl");
    assertThat(work).isEmptyDirectory();
    assertThat(report).doesNotExist();
  }

  /** Does what the fault does. The first round would come only minutes later. */
  private void freezeDiskOfFirstHost(List<ProcessHandle> processes) throws IOException, InterruptedException {
    ProcessHandle harness = processes.stream()
        .filter(process -> process.info().commandLine().orElse("").matches("\\S*/java .*soak\\.Main .*")).findFirst().orElseThrow();
    Cli.Result result = Cli.run(new ProcessBuilder("nsenter", "--mount", "--target", Long.toString(harness.pid()), "sh", "-c",
        "cd /tmp/work/n1 && mountpoint disk && touch frozen && PATH=$PATH:/usr/sbin:/sbin fsfreeze --freeze disk")
        .directory(folder.toFile()));
    assertThat(result.status()).as(result.err()).isZero();
  }

  private void start(String... arguments) throws IOException {
    soak = command(arguments).redirectErrorStream(true).redirectOutput(output.toFile()).start();
  }

  private ProcessBuilder command(String... arguments) {
    List<String> command = new ArrayList<>(List.of(SCRIPT, "--no-build", "--work", work.toString(), "--report", report.toString()));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command).directory(folder.toFile());
  }

  private void skipIfRefused() throws IOException {
    String printed = Files.readString(output);
    assumeFalse(printed.startsWith(REFUSAL) && !System.getenv().containsKey("FLOTILLA_REQUIRE_SOAK"),
        () -> "needs " + String.join(", ", printed.lines().skip(1).map(String::strip).toList()));
  }

  /** The devices that have a file. */
  private static List<String> loopDevices() throws IOException {
    if (!Files.isDirectory(Path.of("/sys/block"))) {
      return List.of();
    }
    try (Stream<Path> devices = Files.list(Path.of("/sys/block"))) {
      return devices.filter(device -> Files.exists(device.resolve("loop/backing_file"))).map(Path::toString).sorted().toList();
    }
  }
}
