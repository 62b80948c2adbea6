package io.flotilla.mapreduce.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.mapreduce.api.OutputFormat;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.ObjectPlace;
import io.flotilla.mapreduce.job.TaskId;
import io.flotilla.mapreduce.objects.NodeObjects;
import io.flotilla.mapreduce.objects.ObjectException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutputObjectsTest {
  private static final ObjectPlace FOLDER = new ObjectPlace("b", "out");
  private static final String JOB = "job-1";

  private final MemoryObjects objects = new MemoryObjects();
  private final OutputObjects output = new OutputObjects(FOLDER, objects);

  @BeforeEach
  void prepareAndWriteOnePart() throws IOException, JobRefusedException {
    output.prepare(JOB);
    attempt(0, "first").commit();
  }

  @Test
  void aDeposedCoordinatorLeavesNoGuardInAFinishedOutput() throws ObjectException {
    output.abort(JOB);
    objects.pauseBeforeMark(() -> assertThatNoException().isThrownBy(() -> {
      output.prepare(JOB);
      output.commit(JOB);
    }));

    assertThatThrownBy(() -> output.prepare(JOB)).isInstanceOf(JobRefusedException.class);
    assertThat(contents()).containsOnlyKeys("_SUCCESS");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void anotherCoordinatorFinishesTheCommitWithTheFirstAttempt(int changes) throws IOException, JobRefusedException {
    output.prepare(JOB);
    attempt(0, "second").commit();
    objects.failAfter(changes);
    assertThatThrownBy(() -> output.commit(JOB)).hasMessageContaining("died");
    output.commit(JOB);
    output.commit(JOB);
    output.abort(JOB);
    assertThat(contents()).isEqualTo(Map.of("part-r-00000", "key\tfirst\n", "_SUCCESS", ""));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void anotherCoordinatorFinishesTheAbortAndALateAttemptLeavesNothing(int changes) throws IOException {
    RecordOutput<String, String> late = attempt(1, "late");
    objects.failAfter(1);
    assertThatThrownBy(() -> output.commit(JOB)).hasMessageContaining("died");
    objects.failAfter(changes);
    assertThatThrownBy(() -> output.abort(JOB)).hasMessageContaining("died");
    output.abort(JOB);
    assertThatThrownBy(late::commit).hasMessageContaining("s3://b/out/_temporary");
    assertThatThrownBy(() -> output.commit(JOB)).hasMessageContaining("s3://b/out/_temporary");
    assertThat(contents()).isEmpty();
  }

  @Test
  void aUsersObjectIsNeverAdoptedOverwrittenOrDeleted() throws IOException {
    objects.put("s3://b/out/part-r-00001", "mine".getBytes(StandardCharsets.UTF_8));
    assertThatThrownBy(attempt(1, "value")::commit).hasMessageStartingWith("s3://b/out/part-r-00001 exists already");
    output.abort(JOB);
    assertThat(contents()).isEqualTo(Map.of("part-r-00001", "mine"));
  }

  @Test
  void aSecondJobIsRefusedAndDeletesNothing() throws IOException {
    assertThatThrownBy(() -> output.prepare("job-2")).hasMessageContaining("s3://b/out exists already");
    output.abort("job-2");
    assertThat(contents()).containsOnlyKeys("_temporary", "part-r-00000");
  }

  @Test
  void aNodeWithoutFilesSaysHowToTurnThemOn() {
    assertThatThrownBy(new OutputObjects(FOLDER, new NodeObjects("n2", Optional.empty()))::requireAvailable)
        .hasMessageContainingAll("s3://b/out", "files are off on n2", "flotilla.files.enabled");
  }

  private RecordOutput<String, String> attempt(int task, String value) throws IOException {
    RecordOutput<String, String> part = new ObjectPart<>(OutputFormat.text(), objects, FOLDER, new TaskId(JOB, TaskId.Phase.REDUCE, task));
    part.write("key", value);
    return part;
  }

  private Map<String, String> contents() {
    return objects.contentsOf("s3://b/out/");
  }
}
