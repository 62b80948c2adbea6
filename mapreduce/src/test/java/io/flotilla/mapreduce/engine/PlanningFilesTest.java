package io.flotilla.mapreduce.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlanningFilesTest {
  @TempDir
  private Path folder;

  private PlanningFiles start() {
    try {
      return new PlanningFiles(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void eachStartDuringAPlanningCountsAsADeathUntilTheJobEnds() {
    Map<String, Integer> left = start().during("job-1", () -> start().during("job-1", () -> {
      PlanningFiles third = start();
      assertThat(third.deaths()).isEqualTo(Map.of("job-1", 2));
      third.removeJob("job-1");
      assertThat(third.deaths()).isEmpty();
      return start().deaths();
    }));
    assertThat(left).isEmpty();
  }

  @Test
  void aPlanningThatHasEndedAndACleanStopAreNoDeaths() {
    PlanningFiles node = start();
    assertThat(node.during("job-1", () -> "plan")).isEqualTo("plan");
    assertThat(node.during("job-2", () -> {
      node.close();
      return node.during("job-3", () -> start().deaths());
    })).isEmpty();
  }
}
