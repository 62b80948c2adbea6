package io.flotilla.mapreduce.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.ObjectPlace;
import io.flotilla.mapreduce.job.ObjectVersion;
import io.flotilla.mapreduce.job.TaskId.Phase;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A broken node fails its tasks at once, so it always has a free slot. It must not use up the attempts of a task. */
class RetryPlacementTest {
  @Test
  void aFailedMapTaskWaitsForABusyNode() {
    Office office = new Office(2, 1, 2, 1);
    office.submit("a");

    office.fail(on(office, "n1"));
    office.pass(1_000);
    assertThat(office.running).containsOnlyKeys(on(office, "n2"));

    office.done(on(office, "n2"));
    assertThat(office.running.values()).containsExactly("n2");
    assertThat(office.runningTasks()).containsExactly("job-1/m-00000");
  }

  @Test
  void aFailedReduceTaskWaitsAndTheOtherTasksDoNot() {
    Office office = new Office(2, 1, 1, 3);
    office.submit("a");
    office.finishAll(Phase.MAP);
    AttemptId failed = on(office, "n1");

    office.fail(failed);

    assertThat(office.runningTasks()).hasSize(2).doesNotContain(failed.task().toString());
  }

  @Test
  void twoBrokenNodesDoNotTakeTurns() {
    Office office = new Office(3, 1, 3, 1);
    office.submit("a");
    office.done(on(office, "n2"));

    office.fail(on(office, "n1"));
    office.fail(on(office, "n2"));

    assertThat(office.running.values()).containsExactly("n3");
  }

  @Test
  void aTaskThatHasFailedOnAllNodesWaitsForItsNextTurnToo() {
    Office office = new Office(2, 1, 2, 1);
    office.submit("a");
    office.fail(on(office, "n2"));
    office.done(on(office, "n1"));
    office.submit("b");
    AttemptId second = on(office, "n1");
    assertThat(second.task().toString()).isEqualTo("job-1/m-00001");

    office.fail(second);

    assertThat(office.runningTasks()).containsExactly("job-2/m-00000", "job-2/m-00001");
  }

  @Test
  void localInputDoesNotDrawATaskBackToABrokenNode() {
    var range = new InputRange.ObjectRange(new ObjectVersion(new ObjectPlace("b", "k"), 1, 9), true, 0, 9, new TreeMap<>(Map.of("n1", 9L, "n2", 9L)));
    Office office = new Office(3, 1, 0, 1);
    office.submit("a", "s3://b/*", List.of(new InputSplit(List.of(range))));

    office.fail(office.latest("job-1/m-00000"));
    office.fail(office.latest("job-1/m-00000"));

    assertThat(office.running.values()).containsExactly("n3");
  }

  @Test
  void aBackupDoesNotReturnToTheNodeWhereItFailed() {
    Office office = new Office(2, 1, 2, 1);
    office.submit("a");
    office.done(on(office, "n1"));
    office.pass(5_500);

    office.fail(on(office, "n1"));
    office.pass(5_500);

    assertThat(office.backups).hasSize(1);
  }

  @Test
  void aTaskWaitsForASilentNodeOnlyUntilItCountsAsDead() {
    Office office = new Office(2, 1, 1, 1);
    office.submit("a");
    office.pass(2_000, "n2");

    office.fail(on(office, "n1"));
    assertThat(office.running).isEmpty();

    office.pass(Office.SETTINGS.workerTimeoutMillis(), "n2");
    assertThat(office.running.values()).containsExactly("n1");
  }

  private static AttemptId on(Office office, String node) {
    return office.running.entrySet().stream().filter(attempt -> attempt.getValue().equals(node)).findFirst().orElseThrow().getKey();
  }
}
