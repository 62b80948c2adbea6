package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.http.access.AuditLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** A process whose output is a pipe that the test does not read at first. */
@Tag("slow")
@Tag("cluster")
@Timeout(120)
class ProcessLogTest {
  /** Logs and prints far more than the pipe and the queue hold, creates a file, and then fails to start a node. */
  static final class Noisy {
    private Noisy() {}

    static void main(String[] args) throws IOException {
      ProcessLog.install();
      new LogSettings(LogSettings.Format.valueOf(args[0]), Optional.empty()).apply();
      String text = "x".repeat(1000);
      for (int line = 0; line < 4000; line++) {
        LoggerFactory.getLogger(line == 2000 ? AuditLog.LOGGER : "noise").info("{}", text);
        System.out.println(text);
        System.err.println(text);
      }
      LoggerFactory.getLogger("noise").error("failed", new IOException("the cause"));
      Files.createFile(Path.of(args[1]));
      var _ = System.in.readAllBytes();
      System.exit(NodeMain.run("--id", "NOT AN ID"));
    }
  }

  @TempDir
  private Path folder;
  private Process process;

  @AfterEach
  void stop() {
    process.destroyForcibly();
  }

  @ParameterizedTest
  @CsvSource({"TEXT, ' WARN '", "JSON, '\"level\":\"WARN\"'"})
  void aLogThatReturnsHasTheCountTheAuditLogAndTheLastLines(String format, String warning)
      throws IOException, InterruptedException {
    fillThePipe(format);
    List<String> lines = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines()
        .map(line -> line.replace("xx", "")).toList();

    assertThat(lines).anyMatch(line -> line.contains(warning) && line.contains("lines, 0 of them from the audit log"))
        .anyMatch(line -> line.contains(AuditLog.LOGGER))
        .anyMatch(line -> line.contains("IOException: the cause"));
    assertThat(lines.getLast()).startsWith("flotilla node: ");
  }

  @Test
  void aProcessEndsAlthoughItsLogIsBlocked() throws IOException, InterruptedException {
    fillThePipe("TEXT");

    assertThat(process.waitFor()).isEqualTo(1);
  }

  private void fillThePipe(String format) throws IOException, InterruptedException {
    Path done = folder.resolve("done");
    process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "@jvm/node.options",
        "-Xmx64m", "-XX:TieredStopAtLevel=1", "-Dlogback.configurationFile=logback.xml",
        "-cp", System.getProperty("java.class.path"), Noisy.class.getName(), format, done.toString())
        .redirectErrorStream(true).start();
    while (!Files.exists(done)) {
      assertThat(process.waitFor(20, TimeUnit.MILLISECONDS)).as("the process has ended").isFalse();
    }
    process.getOutputStream().close();
  }
}
