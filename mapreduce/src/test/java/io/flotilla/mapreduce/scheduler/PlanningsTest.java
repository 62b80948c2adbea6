package io.flotilla.mapreduce.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.JobClient.JobReply;
import io.flotilla.mapreduce.job.JobPlan;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.JobStatus;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No job, and no number of jobs, fills or ends the coordinator's node. */
class PlanningsTest {
  private final Office office = new Office(2, 1, 1, 1);

  private void submit(String requestId, int paramBytes) {
    JobSpec spec = new JobSpec("test", List.of("/in"), "/out", 1, new TreeMap<>(Map.of("text", "x".repeat(paramBytes))), Optional.empty());
    office.input(new SchedulerInput.SubmitRequested(1, spec, requestId));
  }

  private List<String> planned() {
    return office.effects.stream().flatMap(effect -> effect instanceof SchedulerEffect.Plan plan ? Stream.of(plan.jobId()) : Stream.empty()).toList();
  }

  private void cancel(String jobId) {
    office.input(new SchedulerInput.CancelRequested(2, jobId));
  }

  @Test
  void theQueueIsLimitedByBytesAndARepeatedSubmissionStillFits() {
    IntStream.range(0, 20).forEach(job -> submit("r" + job, 1_000_000));
    assertThat(office.state.jobs().jobs()).hasSize(16);
    assertThat(office.replies()).hasSize(4).hasOnlyElementsOfType(JobReply.QueueFull.class);

    submit("r0", 1_000_000);
    assertThat(office.replies()).hasSize(4);
    cancel("job-1");
    submit("r19", 1_000_000);
    assertThat(office.state.jobs().lastNumber()).isEqualTo(17);
  }

  @Test
  void aPlanningThatHangsIsStoppedAndFreesItsPlace() {
    IntStream.range(0, 6).forEach(job -> submit("r" + job, 1));
    assertThat(planned()).hasSize(4);
    cancel("job-1");
    assertThat(planned()).hasSize(5);

    office.passWithoutReports(Office.SETTINGS.planningTimeoutMillis() + 1);

    assertThat(office.status("job-2").failure().orElse("")).contains("planning-timeout = 900 s");
    assertThat(office.effects).contains(new SchedulerEffect.StopPlanning("job-1"), new SchedulerEffect.StopPlanning("job-2"));
    assertThat(planned()).hasSize(6);
  }

  @Test
  void theSecondDeathFailsAJobButChangesOfCoordinatorDoNot() {
    submit("a", 1);
    for (int epoch = 0; epoch < 5; epoch++) {
      office.changeCoordinator();
      office.input(new SchedulerInput.DiedPlanning("n1", "job-1", 1));
      office.input(new SchedulerInput.DiedPlanning("n1", "job-1", 1));
    }
    assertThat(office.status("job-1").state()).isEqualTo(JobStatus.State.PLANNING);

    office.input(new SchedulerInput.DiedPlanning("n2", "job-1", 1));
    assertThat(office.status("job-1").failure().orElse("")).contains("died 2 times", "n1, n2");

    office.effects.clear();
    office.input(new SchedulerInput.DiedPlanning("n3", "job-1", 1));
    assertThat(office.effects).containsExactly(new SchedulerEffect.Forget("n3", "job-1"));
  }

  @Test
  void afterADeathAJobIsPlannedAlone() {
    submit("a", 1);
    office.input(new SchedulerInput.DiedPlanning("n1", "job-1", 1));
    submit("b", 1);
    assertThat(planned()).containsExactly("job-1");
    cancel("job-1");
    assertThat(planned()).containsExactly("job-1", "job-2");
  }

  @Test
  void aPlanWaitsUntilTheOtherPlansLeaveRoomForItsNames() {
    List<InputSplit> longNames = Collections.nCopies(200, new InputSplit(List.of(new InputRange.FileRange("x".repeat(100_000), 0, 1))));
    office.submit("a", "/in/*", longNames);
    office.changeCoordinator();
    submit("b", 1);
    office.input(new SchedulerInput.Planned("job-2", new JobPlan(longNames, 1, List.of())));
    assertThat(office.submit("small").state()).isEqualTo(JobStatus.State.RUNNING);
    assertThat(office.state.jobs().find("job-2").orElseThrow().stage()).isEqualTo(new Stage.Planning(List.of()));
    assertThat(planned()).containsExactly("job-1", "job-2", "job-3");

    cancel("job-1");
    assertThat(planned()).containsExactly("job-1", "job-2", "job-3", "job-2");
    office.input(new SchedulerInput.Planned("job-2", new JobPlan(longNames, 1, List.of())));
    assertThat(office.status("job-2").state()).isEqualTo(JobStatus.State.RUNNING);
  }
}
