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

  private AttemptFiles start(int level) throws IOException {
    return new AttemptFiles(folder, () -> level);
  }

  private AttemptId anyAttempt() {
    TaskId.Phase phase = random.nextBoolean() ? TaskId.Phase.MAP : TaskId.Phase.REDUCE;
    return new AttemptId(new TaskId("job-" + random.nextInt(1, 12), phase, random.nextInt(20_000)), random.nextLong(1L << 50));
  }

  @Test
  void anUnfinishedAttemptIsFoundAtEachStartUntilItsJobEnds() throws IOException {
    AttemptFiles files = start(7);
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
    assertThat(start(7).died()).hasSameElementsAs(unfinished);

    start(7).removeJob("job-1");
    assertThat(unfinished.removeIf(attempt -> attempt.task().jobId().equals("job-1"))).isTrue();
    assertThat(start(7).died()).hasSameElementsAs(unfinished);
  }

  @Test
  void nothingIsStoredBelowLevel7() throws IOException {
    start(6).add(anyAttempt());
    assertThat(folder).isEmptyDirectory();
  }
}
