package io.flotilla.mapreduce.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.TaskId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AttemptFilesTest {
  private final RandomGenerator random = new SplittableRandom(1);

  @TempDir
  private Path folder;

  private AttemptFiles start() throws IOException {
    return new AttemptFiles(folder);
  }

  private AttemptId anyAttempt() {
    TaskId.Phase phase = random.nextBoolean() ? TaskId.Phase.MAP : TaskId.Phase.REDUCE;
    return new AttemptId(new TaskId("job-" + random.nextInt(1, 12), phase, random.nextInt(20_000)), random.nextLong(1L << 50));
  }

  @Test
  void anUnfinishedAttemptIsFoundAtEachStartUntilItsJobEnds() throws IOException {
    AttemptFiles files = start();
    Set<AttemptId> unfinished = new HashSet<>();
    for (int round = 0; round < 200; round++) {
      AttemptId attempt = anyAttempt();
      files.add(attempt);
      if (random.nextBoolean()) {
        files.remove(attempt);
      } else {
        unfinished.add(attempt);
      }
    }
    Files.createFile(folder.resolve("job-1-m-1-" + "9".repeat(20)));
    assertThat(start().died()).hasSameElementsAs(unfinished);

    start().removeJob("job-1");
    assertThat(unfinished.removeIf(attempt -> attempt.task().jobId().equals("job-1"))).isTrue();
    assertThat(start().died()).hasSameElementsAs(unfinished);
  }
}
