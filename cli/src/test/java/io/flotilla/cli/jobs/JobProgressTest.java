package io.flotilla.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Field;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

class JobProgressTest {
  private static final String JOB = """
      {"id":"job-1","map":{"tasks":8,"done":4,"fraction":0.5},"reduce":{"tasks":2,"done":0,"fraction":0},"counters":{}}""";

  /** The terminal would install its own signal handlers. Then Ctrl-C would neither cancel the job nor print that it continues. */
  @Test
  void theProgressBarDoesNotOpenTheLibrarysTerminal() throws IOException, ReflectiveOperationException {
    Field terminal = Class.forName("me.tongfei.progressbar.TerminalUtils").getDeclaredField("terminal");
    terminal.setAccessible(true);
    try (JobProgress progress = new JobProgress(new PrintWriter(new StringWriter()), true)) {
      progress.show(JobView.of(new ObjectMapper().readTree(JOB)));
      assertThat(terminal.get(null)).isNull();
    }
  }
}
