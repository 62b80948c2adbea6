package io.flotilla.mapreduce.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.JobOptions;
import io.flotilla.mapreduce.job.JobPlanner;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.StoreOnlyPlanner;
import io.flotilla.mapreduce.job.StoreOnlyRunner;
import io.flotilla.mapreduce.job.TaskId;
import io.flotilla.mapreduce.job.TaskOutcome;
import io.flotilla.mapreduce.job.TaskWork;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** On a node that admits strangers, neither the coordinator nor a worker acts with the rights of the node's account. */
class StoreOnlyTest {
  private static final JobSpec IN_STORE = job("kv:in/", "s3://bucket/out/", Map.of("maps", "1"), Optional.empty());
  private static final InputRange KEYS = new InputRange.KeyRange("in/", "in0");

  private final FakePlanner plans = new FakePlanner();
  private final FakeRunner tasks = new FakeRunner();
  private final JobPlanner planner = new StoreOnlyPlanner(plans);

  static Stream<JobSpec> jobsOfTheAccount() {
    return Stream.of(
        job("/etc/passwd", "kv:out/", Map.of(), Optional.empty()),
        job("kv:in/", "/tmp/out", Map.of(), Optional.empty()),
        job("kv:in/", "kv:out/", Map.of(), Optional.of("s3://bucket/job.jar")),
        job("kv:in/", "kv:out/", Map.of(JobOptions.MARK + "mapper", "cat"), Optional.empty()),
        job("kv:in/", "kv:out/", Map.of(JobOptions.MARK + "files", "/etc/passwd"), Optional.empty()));
  }

  @ParameterizedTest
  @MethodSource("jobsOfTheAccount")
  void noStepOfSuchAJobRuns(JobSpec spec) {
    assertThatThrownBy(() -> planner.plan(spec, 1)).hasMessageContainingAll("flotilla.remoting.tls", "flotilla.insecure");
    assertThatThrownBy(() -> planner.prepareOutput("job-1", spec)).isInstanceOf(JobRefusedException.class);
    assertThatThrownBy(() -> planner.commitOutput("job-1", spec)).isInstanceOf(JobRefusedException.class);

    assertThat(outcomeOf(spec, KEYS)).isInstanceOfSatisfying(TaskOutcome.Failed.class, failed -> assertThat(failed.lasting()).isTrue());
    assertThat(plans.done).isEmpty();
    assertThat(tasks.started).isEmpty();
  }

  @Test
  void theSplitOfAnotherJobReadsNoFile() {
    assertThat(outcomeOf(IN_STORE, new InputRange.FileRange("/etc/passwd", 0, 10))).isInstanceOf(TaskOutcome.Failed.class);
    assertThat(tasks.started).isEmpty();
  }

  @Test
  void anAbortedJobDeletesNoFolder() {
    planner.abortOutput("job-1", job("kv:in/", "/home", Map.of(), Optional.empty()));
    planner.abortOutput("job-2", IN_STORE);

    assertThat(plans.done).containsExactly("abort job-2");
  }

  @Test
  void aJobWithinTheStoreRuns() throws JobRefusedException {
    assertThat(planner.plan(IN_STORE, 1).splits()).hasSize(1);
    assertThat(outcomeOf(IN_STORE, KEYS)).isInstanceOf(TaskOutcome.MapDone.class);
  }

  private TaskOutcome outcomeOf(JobSpec spec, InputRange range) {
    tasks.play(FakeRunner::done);
    AttemptId id = new AttemptId(new TaskId("job-1", TaskId.Phase.MAP, 0), 1);
    TaskWork work = new TaskWork.MapWork(id, spec, new InputSplit(List.of(range)), 1, List.of(), List.of());
    return new StoreOnlyRunner(tasks).run(work, _ -> {}).toCompletableFuture().join();
  }

  private static JobSpec job(String input, String output, Map<String, String> params, Optional<String> jar) {
    return new JobSpec("wordcount", List.of(input), output, 1, new TreeMap<>(params), jar);
  }
}
