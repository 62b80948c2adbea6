package io.flotilla.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher hides a failed trial run, because nodes only start more slowly without the cache. */
@Tag("slow")
@Tag("tools")
class TrialRunTest {
  @Test
  void eachClientOfTheTrialRunIsServed(@TempDir Path folder) throws Exception {
    Path log = folder.resolve("log");
    Process run = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx1g", "-XX:TieredStopAtLevel=1",
        "-cp", System.getProperty("java.class.path"), TrialRun.class.getName())
        .directory(folder.toFile()).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      assertThat(run.waitFor(4, TimeUnit.MINUTES)).as("the trial run has ended").isTrue();
      assertThat(run.exitValue()).as(Files.readString(log)).isZero();
    } finally {
      run.destroyForcibly();
    }
  }
}
