package io.flotilla.soak.host;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class LogPipeTest {
  @Test
  void aBlockedPipeTakesNoByteAndTheLogGetsOnlyTheOutput(@TempDir Path folder) throws Exception {
    Path log = Files.createFile(folder.resolve("log"));
    LogPipe pipe = new LogPipe(folder.resolve("pipe"), log);
    Files.writeString(pipe.entrance().toPath(), "before, ");

    pipe.block();
    assertThatIOException().isThrownBy(() -> Shell.run("dd", "if=/dev/zero", "of=" + pipe.entrance(), "bs=1", "count=1", "oflag=nonblock"));
    pipe.unblock();

    Files.writeString(pipe.entrance().toPath(), "after");
    Time.await("the whole output", Duration.ofMinutes(1), () -> Files.readString(log).equals("before, after"));
  }
}
