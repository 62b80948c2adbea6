package io.flotilla.mapreduce.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.flotilla.mapreduce.api.Bytes;
import io.flotilla.mapreduce.api.OutputFormat;
import io.flotilla.mapreduce.job.JobRefusedException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutputKeysTest {
  private static final String JOB = "job-1";
  private static final int KEYS = 500;

  private final MemoryStore memory = new MemoryStore();
  private final RecordStore store = new RecordStore(memory);
  private final OutputKeys output = new OutputKeys("out/", store, true);

  @Test
  void aFailedJobDeletesOnlyItsOwnKeys() throws IOException, JobRefusedException {
    output.prepare(JOB);
    memory.set("out/1", "was there first");
    assertThatThrownBy(() -> writeKeys().commit()).hasMessageContaining("another client has written the key out/1");
    writeKeys();
    memory.set("out/2", "changed");
    memory.set("out/3", "v");
    memory.set("out/x", "v");
    memory.set("out/_temporary/x", "v");

    output.abort(JOB);

    assertThat(memory.contents()).isEqualTo(
        Map.of("out/1", "was there first", "out/2", "changed", "out/3", "v", "out/x", "v", "out/_temporary/x", "v"));
  }

  @Test
  void theKeysOfAnAttemptThatHasDiedAreDeletedToo() throws IOException, JobRefusedException {
    output.prepare(JOB);
    writeKeys();
    assertThat(memory.contents()).containsKey("out/0");

    output.abort(JOB);

    assertThat(memory.contents()).isEmpty();
  }

  @Test
  void aLateAttemptLeavesNoListInTheOutput() throws IOException, JobRefusedException {
    output.prepare(JOB);
    RecordOutput<Object, String> late = writeKeys();
    writeKeys().commit();

    output.commit(JOB);

    assertThatThrownBy(late::commit).hasMessageContaining("no longer belongs");
    assertThat(memory.contents()).hasSize(KEYS);
  }

  @ParameterizedTest(name = "paused before request {0}")
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
  void aDeposedCoordinatorLeavesNothingInAFinishedOutput(int request) {
    memory.pauseBefore(request, () -> assertThatNoException().isThrownBy(() -> {
      output.prepare(JOB);
      writeKeys().commit();
      output.commit(JOB);
    }));

    prepareAsDeposed();

    assertThat(memory.contents()).hasSize(KEYS);
  }

  @ParameterizedTest(name = "paused before request {0}")
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
  void aDeposedCoordinatorDoesNotDisturbARunningJob(int request) throws IOException {
    memory.pauseBefore(request, () -> assertThatNoException().isThrownBy(() -> {
      output.prepare(JOB);
      writeKeys();
    }));

    prepareAsDeposed();

    writeKeys().commit();
    output.commit(JOB);
    assertThat(memory.contents()).hasSize(KEYS);
  }

  @Test
  void listsThatAreOpenedLateDoNotOutliveTheMarker() throws IOException, JobRefusedException {
    for (int request = 0; request < 12; request++) {
      output.prepare(JOB);
      memory.pauseBefore(request, () -> assertThatNoException().isThrownBy(new KeyLists("out/", JOB, store)::open));

      output.commit(JOB);

      assertThat(memory.contents()).isEmpty();
      memory.pauseBefore(-1, () -> { });
    }
  }

  @Test
  void anAttemptThatBeginsAfterTheAbortWritesNothing() throws IOException, JobRefusedException {
    output.prepare(JOB);
    output.abort(JOB);

    assertThatThrownBy(this::writeKeys).hasMessageContaining("no longer belongs");
    assertThat(memory.contents()).isEmpty();
  }

  @Test
  void aKeyThatTwoTasksEmitKeepsOneValue() throws IOException, JobRefusedException {
    output.prepare(JOB);
    for (String value : List.of("first", "second")) {
      RecordOutput<Object, String> attempt = open();
      attempt.write("key", value);
      attempt.commit();
    }
    output.commit(JOB);

    assertThat(memory.contents()).isEqualTo(Map.of("out/key", "first"));
  }

  @Test
  void belowTheLevelTasksWriteNoLists() throws IOException, JobRefusedException {
    new OutputKeys("out/", store, false).prepare(JOB);

    writeKeys().commit();

    assertThat(memory.contents()).hasSize(KEYS + 1).containsKey("out/_temporary");
  }

  @Test
  void aKeyThatWouldBeLostFailsTheJob() throws IOException, JobRefusedException {
    output.prepare(JOB);
    RecordOutput<Object, String> attempt = open();
    Bytes latin1 = new Bytes();
    latin1.set(new byte[] {(byte) 0xF6}, 0, 1);

    assertThatThrownBy(() -> attempt.write(latin1, "")).hasMessageContaining("--encoding");
    attempt.write("_temporary", "");
    assertThatThrownBy(attempt::commit).hasMessageContaining("out/_temporary");
  }

  /** Nothing uses the result of a deposed coordinator. */
  private void prepareAsDeposed() {
    assertThat(catchThrowable(() -> output.prepare(JOB))).satisfiesAnyOf(
        failure -> assertThat(failure).isNull(), failure -> assertThat(failure).isInstanceOf(JobRefusedException.class));
  }

  private RecordOutput<Object, String> writeKeys() throws IOException {
    RecordOutput<Object, String> attempt = open();
    for (int i = 0; i < KEYS; i++) {
      attempt.write(Integer.toString(i), "v");
    }
    return attempt;
  }

  private RecordOutput<Object, String> open() throws IOException {
    return StoreOutput.toKeys(OutputFormat.text(), new KeyLists("out/", JOB, store), 1_000);
  }
}
