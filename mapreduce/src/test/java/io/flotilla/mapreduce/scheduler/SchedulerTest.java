package io.flotilla.mapreduce.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.JobClient;
import io.flotilla.mapreduce.job.JobClient.JobReply;
import io.flotilla.mapreduce.job.JobPlan;
import io.flotilla.mapreduce.job.JobRefusedException.Reason;
import io.flotilla.mapreduce.job.JobStatus.BadRecord;
import io.flotilla.mapreduce.job.JobStatus.State;
import io.flotilla.mapreduce.job.RecordPosition;
import io.flotilla.mapreduce.job.TaskId.Phase;
import io.flotilla.mapreduce.job.TaskOutcome;
import io.flotilla.mapreduce.job.TaskWork;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the rules of the scheduler one by one. */
class SchedulerTest {
  private static final RecordPosition BAD = new RecordPosition("/in/0", 7);

  @Test
  void tasksFillFreeSlotsAndReduceTasksWaitForAllMapTasks() {
    Office office = new Office(2, 1, 3, 1);
    office.submit("a");
    assertThat(office.runningTasks()).containsExactly("job-1/m-00000", "job-1/m-00001");

    office.done(office.latest("job-1/m-00000"));
    assertThat(office.runningTasks()).containsExactly("job-1/m-00001", "job-1/m-00002");
    office.done(office.latest("job-1/m-00001"));
    assertThat(office.runningTasks()).containsExactly("job-1/m-00002");
    office.done(office.latest("job-1/m-00002"));
    assertThat(office.runningTasks()).containsExactly("job-1/r-00000");

    TaskWork.ReduceWork reduce = (TaskWork.ReduceWork) office.works.get(office.latest("job-1/r-00000"));
    assertThat(reduce.mapOutputs()).hasSize(3);
  }

  @ParameterizedTest(name = "{0} map tasks and {1} reduce tasks")
  @CsvSource({"1, 0", "0, 1", "0, 0"})
  void bothPhasesOfASuccessfulJobAreComplete(int maps, int reducers) {
    Office office = new Office(1, 2, maps, reducers);
    office.submit("a");
    office.finishAll(Phase.MAP);
    office.finishAll(Phase.REDUCE);
    office.input(new SchedulerInput.OutputCommitted("job-1", Optional.empty()));

    assertThat(office.status("job-1").state()).isEqualTo(State.SUCCEEDED);
    assertThat(office.status("job-1").map().fraction()).isOne();
    assertThat(office.status("job-1").reduce().fraction()).isOne();
  }

  @Test
  void aJobSucceedsOnceItsOutputIsComplete() {
    Office office = new Office(1, 2, 1, 1);
    office.submit("a");
    office.finishAll(Phase.MAP);
    office.finishAll(Phase.REDUCE);
    assertThat(office.status("job-1").state()).isEqualTo(State.RUNNING);
    assertThat(office.effects).anyMatch(SchedulerEffect.CommitOutput.class::isInstance);

    office.input(new SchedulerInput.OutputCommitted("job-1", Optional.empty()));

    assertThat(office.status("job-1").state()).isEqualTo(State.SUCCEEDED);
    assertThat(office.effects).anyMatch(SchedulerEffect.Forget.class::isInstance);
  }

  @Test
  void aReduceTaskRunsWhereMostOfItsInputIs() {
    Office office = new Office(3, 1, 2, 1);
    office.submit("a");
    AttemptId small = office.latest("job-1/m-00000");
    AttemptId large = office.latest("job-1/m-00001");
    assertThat(office.running).containsEntry(small, "n1").containsEntry(large, "n2");
    office.done(large);
    office.end(small, new TaskOutcome.MapDone(Counters.NONE, List.of(1L)), 10);

    assertThat(office.running.get(office.latest("job-1/r-00000"))).isEqualTo("n2");
  }

  @Test
  void jobsShareSlotsFairly() {
    Office office = new Office(2, 2, 8, 1);
    office.submit("a");
    assertThat(office.running).hasSize(4);
    office.submit("b");
    office.done(office.latest("job-1/m-00000"));
    office.done(office.latest("job-1/m-00001"));

    assertThat(jobsRunning(office)).containsExactly("job-1", "job-1", "job-2", "job-2");
    office.done(office.latest("job-2/m-00000"));
    assertThat(jobsRunning(office)).containsExactly("job-1", "job-1", "job-2", "job-2");
  }

  @Test
  void theTasksOfASilentNodeRunElsewhereIncludingFinishedMapTasks() {
    Office office = new Office(2, 1, 3, 1);
    office.submit("a");
    AttemptId done = office.running.keySet().stream().filter(a -> office.running.get(a).equals("n2")).findFirst().orElseThrow();
    office.done(done);
    AttemptId lost = office.running.keySet().stream().filter(a -> office.running.get(a).equals("n2")).findFirst().orElseThrow();
    office.running.remove(lost);

    office.pass(4_000, "n2");
    assertThat(office.status("job-1").map().done()).as("not yet").isEqualTo(1);
    office.pass(2_000, "n2");
    assertThat(office.status("job-1").map().done()).isZero();
    office.finishAll(Phase.MAP);

    assertThat(office.latest(done.task().toString())).isNotEqualTo(done);
    assertThat(office.status("job-1").map().retries()).isEqualTo(2);
    assertThat(office.status("job-1").map().done()).isEqualTo(3);
  }

  @Test
  void finishedReduceTasksStayFinishedWhenTheirNodeIsLost() {
    Office office = new Office(2, 1, 1, 2);
    office.submit("a");
    office.finishAll(Phase.MAP);
    AttemptId first = office.running.keySet().iterator().next();
    String node = office.running.get(first);
    office.done(first);

    office.restart(node);

    assertThat(office.status("job-1").reduce().done()).isEqualTo(1);
    office.finishAll(Phase.MAP);
    office.finishAll(Phase.REDUCE);
    assertThat(office.works.keySet().stream().filter(a -> a.task().equals(first.task()))).hasSize(1);
  }

  @Test
  void aRestartedNodeHasLostItsTasksAndMapOutput() {
    Office office = new Office(2, 1, 2, 1);
    office.submit("a");
    office.done(office.latest("job-1/m-00000"));

    office.restart("n1");

    assertThat(office.status("job-1").map().done()).isZero();
    assertThat(office.runningTasks()).containsExactly("job-1/m-00000", "job-1/m-00001");
  }

  @Test
  void ifMapOutputCannotBeFetchedItsMapTaskRunsAgain() {
    Office office = new Office(2, 1, 2, 1);
    office.submit("a");
    office.finishAll(Phase.MAP);
    AttemptId lost = office.latest("job-1/m-00001");

    office.end(office.latest("job-1/r-00000"), new TaskOutcome.MapOutputLost(List.of(lost), "gone"), 10);
    assertThat(office.runningTasks()).containsExactly("job-1/m-00001");
    office.done(office.latest("job-1/m-00001"));

    assertThat(office.runningTasks()).containsExactly("job-1/r-00000");
    assertThat(office.status("job-1").map().retries()).isEqualTo(1);
  }

  @Test
  void theLossOfAnOlderAttemptsOutputIsIgnored() {
    Office office = new Office(2, 1, 1, 2);
    office.submit("a");
    AttemptId old = office.latest("job-1/m-00000");
    office.finishAll(Phase.MAP);
    AttemptId one = office.latest("job-1/r-00000");
    AttemptId other = office.latest("job-1/r-00001");
    office.end(one, new TaskOutcome.MapOutputLost(List.of(old), "gone"), 10);
    office.finishAll(Phase.MAP);

    office.end(other, new TaskOutcome.MapOutputLost(List.of(old), "gone"), 10);

    assertThat(office.status("job-1").map().done()).isEqualTo(1);
    assertThat(office.runningTasks()).containsExactly("job-1/r-00000", "job-1/r-00001");
  }

  @Test
  void theJobFailsIfMapOutputCanNeverBeFetched() {
    Office office = new Office(2, 1, 1, 1);
    office.submit("a");
    for (int i = 0; i < Office.SETTINGS.maxLosses(); i++) {
      office.finishAll(Phase.MAP);
      AttemptId map = office.latest("job-1/m-00000");
      office.end(office.latest("job-1/r-00000"), new TaskOutcome.MapOutputLost(List.of(map), "no route to host"), 10);
    }

    office.input(new SchedulerInput.OutputAborted("job-1"));
    assertThat(office.status("job-1").state()).isEqualTo(State.FAILED);
    assertThat(office.status("job-1").failure()).hasValueSatisfying(why ->
        assertThat(why).contains("map task 0").contains("no route to host"));
  }

  @Test
  void aTaskThatFailsTooOftenFailsItsJobWithTheReason() {
    Office office = new Office(2, 1, 1, 1);
    office.submit("a");
    for (int i = 0; i < Office.SETTINGS.maxAttempts(); i++) {
      office.fail(office.latest("job-1/m-00000"), new RecordPosition("/in/0", i));
    }

    assertThat(office.effects.getLast()).isInstanceOf(SchedulerEffect.AbortOutput.class);
    office.input(new SchedulerInput.OutputAborted("job-1"));
    assertThat(office.status("job-1").state()).isEqualTo(State.FAILED);
    assertThat(office.status("job-1").failure()).hasValueSatisfying(why ->
        assertThat(why).startsWith("map task 0 failed 3 times, last on n").endsWith("at /in/0:2: boom"));
  }

  @Test
  void aPermanentFailureFailsTheJobAtOnce() {
    Office office = new Office(1, 1, 1, 1);
    office.submit("a");

    office.end(office.latest("job-1/m-00000"), new TaskOutcome.Failed("no such class", Optional.empty(), true), 10);

    assertThat(office.status("job-1").failure()).contains("map task 0 failed on n1: no such class");
  }

  @Test
  void aTaskIsTriedOnAnotherNodeAfterAFailure() {
    Office office = new Office(2, 2, 1, 1);
    office.submit("a");
    AttemptId first = office.latest("job-1/m-00000");
    String node = office.running.get(first);

    office.fail(first);

    assertThat(office.running.get(office.latest("job-1/m-00000"))).isNotEqualTo(node);
  }

  @Test
  void noRecordIsSkippedUnlessTheJobAsksForIt() {
    Office office = new Office(2, 1, 1, 1);
    office.submit("a");
    for (int i = 0; i < Office.SETTINGS.maxAttempts(); i++) {
      office.fail(office.latest("job-1/m-00000"), BAD);
    }
    office.input(new SchedulerInput.OutputAborted("job-1"));

    assertThat(office.status("job-1").failure().orElseThrow()).contains("at " + BAD, "--bad-record-attempts");
  }

  @Test
  void anotherJobWithAUsedRequestIdIsRefused() {
    Office office = new Office(1, 1, 1, 1);
    office.submit("a");

    office.input(new SchedulerInput.SubmitRequested(2, World.spec("b"), "a"));

    assertThat(office.effects).filteredOn(effect -> effect instanceof SchedulerEffect.Reply(var client, _) && client == 2)
        .singleElement().matches(effect -> effect instanceof SchedulerEffect.Reply(_, JobClient.JobReply.Conflict _));
  }

  @Test
  void aRecordThatMakesAttemptsFailIsSkipped() {
    Office office = new Office(2, 1, 1, 1).skippingBadRecords();
    office.submit("a");
    office.fail(office.latest("job-1/m-00000"), BAD);
    assertThat(office.works.get(office.latest("job-1/m-00000")).badRecords()).isEmpty();
    office.fail(office.latest("job-1/m-00000"), BAD);
    assertThat(office.works.get(office.latest("job-1/m-00000")).badRecords()).containsExactly(BAD);

    RecordPosition second = new RecordPosition("/in/0", 99);
    office.fail(office.latest("job-1/m-00000"), second);
    office.fail(office.latest("job-1/m-00000"), second);
    assertThat(office.works.get(office.latest("job-1/m-00000")).badRecords()).as("failures are counted for each record")
        .containsExactly(BAD, second);
    assertThat(office.status("job-1").badRecords()).extracting(BadRecord::at).containsExactly(BAD, second);
  }

  @Test
  void aFailureThatIsReportedTwiceCountsOnce() {
    Office office = new Office(1, 2, 1, 1);
    office.submit("a");
    AttemptId first = office.latest("job-1/m-00000");
    office.fail(first);
    for (int i = 0; i < 5; i++) {
      office.running.put(first, "n1");
      office.fail(first);
    }

    assertThat(office.status("job-1").state()).isEqualTo(State.RUNNING);
  }

  @Test
  void aStragglerGetsOneBackupAndTheFirstToFinishWins() {
    Office office = new Office(3, 1, 3, 1);
    office.submit("a");
    AttemptId slow = office.latest("job-1/m-00002");
    office.done(office.latest("job-1/m-00000"));
    office.done(office.latest("job-1/m-00001"));
    office.pass(4_500);
    assertThat(office.backups).isEmpty();

    office.pass(1_000);
    assertThat(office.backups).singleElement().satisfies(backup -> {
      assertThat(backup.task()).isEqualTo(slow.task());
      assertThat(office.running.get(backup)).isNotEqualTo(office.running.get(slow));
    });
    office.pass(20_000);
    assertThat(office.backups).hasSize(1);

    office.done(office.backups.getFirst());
    assertThat(office.effects).contains(new SchedulerEffect.Cancel(office.running.get(slow), slow));
    office.end(slow, new TaskOutcome.MapDone(Counters.NONE, List.of(1L)), 30_000);
    assertThat(office.status("job-1").map().done()).isEqualTo(3);
    assertThat(office.status("job-1").map().backups()).isEqualTo(1);
    assertThat(office.state.jobs().find("job-1").orElseThrow().stage()).isInstanceOfSatisfying(
        Stage.Running.class,
        running -> assertThat(running.map().done().get(2).attempt()).isEqualTo(office.backups.getFirst().attempt()));
  }

  @Test
  void aSlowTaskThatIsNearlyDoneGetsNoBackupAttempt() {
    Office office = new Office(3, 1, 3, 1);
    office.submit("a");
    office.done(office.latest("job-1/m-00000"));
    office.done(office.latest("job-1/m-00001"));
    office.progress(office.latest("job-1/m-00002"), 0.95);

    office.pass(10_000);

    assertThat(office.backups).isEmpty();
  }

  @Test
  void ifAllTasksTakeLongThereAreNoBackupAttempts() {
    Office office = new Office(4, 1, 3, 1);
    office.submit("a");
    office.end(office.latest("job-1/m-00000"), new TaskOutcome.MapDone(Counters.NONE, List.of(1L)), 4_900);
    office.end(office.latest("job-1/m-00001"), new TaskOutcome.MapDone(Counters.NONE, List.of(1L)), 4_900);

    office.pass(9_000);

    assertThat(office.backups).isEmpty();
  }

  @Test
  void aCancelledJobWaitsForItsAttemptsToEnd() {
    Office office = new Office(2, 1, 2, 1);
    office.submit("a");

    office.input(new SchedulerInput.CancelRequested(9, "job-1"));
    assertThat(office.effects).filteredOn(SchedulerEffect.Cancel.class::isInstance).hasSize(2);
    assertThat(office.effects).noneMatch(SchedulerEffect.AbortOutput.class::isInstance);
    List.copyOf(office.running.keySet()).forEach(attempt -> office.end(attempt, new TaskOutcome.Cancelled(), 10));
    assertThat(office.effects.getLast()).isInstanceOf(SchedulerEffect.AbortOutput.class);
    assertThat(office.replies()).as("not before the partial output is removed").noneMatch(JobReply.Found.class::isInstance);
    office.input(new SchedulerInput.OutputAborted("job-1"));

    assertThat(office.replies().getLast()).isEqualTo(new JobReply.Found(office.status("job-1")));
    assertThat(office.status("job-1").state()).isEqualTo(State.CANCELLED);
    office.input(new SchedulerInput.CancelRequested(10, "job-1"));
    assertThat(office.replies().getLast()).isInstanceOf(JobReply.Found.class);
    office.input(new SchedulerInput.CancelRequested(11, "job-7"));
    assertThat(office.replies().getLast()).isEqualTo(new JobReply.NotFound("no job job-7"));
  }

  @Test
  void aCancellationIsAnsweredInTimeEvenIfAnAttemptDoesNotEnd() {
    Office office = new Office(2, 1, 2, 1);
    office.submit("a");
    office.input(new SchedulerInput.CancelRequested(9, "job-1"));
    office.pass(Scheduler.ANSWER_MILLIS);
    assertThat(office.replies().getLast()).isEqualTo(new JobReply.Found(office.status("job-1")));
    assertThat(office.status("job-1").endedMillis()).isEmpty();
  }

  @Test
  void aRepeatedSubmissionOfARefusedJobGetsTheSameReason() {
    Office office = new Office(1, 1, 1, 1);
    office.input(new SchedulerInput.SubmitRequested(1, World.spec("x"), "r"));
    office.input(new SchedulerInput.Refused("job-1", Reason.CONFLICT, "/out/x already exists"));
    office.input(new SchedulerInput.SubmitRequested(2, World.spec("x"), "r"));

    assertThat(office.replies()).containsExactly(new JobReply.Conflict("/out/x already exists"),
        new JobReply.Conflict("/out/x already exists"));
    assertThat(office.effects).as("the existing output belongs to another job").noneMatch(SchedulerEffect.AbortOutput.class::isInstance);
  }

  @Test
  void theOutputOfAJobThatIsRefusedAfterPlanningIsRemoved() {
    Office office = new Office(1, 1, 1, 1);
    office.input(new SchedulerInput.SubmitRequested(1, World.spec("x"), "r"));
    office.input(new SchedulerInput.Planned("job-1", new JobPlan(List.of(new InputSplit(List.of())), 1, List.of())));
    office.input(new SchedulerInput.Refused("job-1", Reason.CONFLICT, "/out/x already exists"));

    assertThat(office.replies()).containsExactly(new JobReply.Conflict("/out/x already exists"));
    assertThat(office.effects).anyMatch(SchedulerEffect.AbortOutput.class::isInstance);
    office.input(new SchedulerInput.OutputAborted("job-1"));
    assertThat(office.status("job-1").state()).isEqualTo(State.FAILED);
  }

  @Test
  void aNewCoordinatorDoesNotPrepareTheOutputOfAJobWithTasksAgain() {
    Office office = new Office(2, 1, 2, 1);
    office.submit("a");
    office.effects.clear();

    office.changeCoordinator();
    assertThat(office.effects).as("tasks in progress").noneMatch(SchedulerEffect.PrepareOutput.class::isInstance);
    office.finishAll(Phase.MAP);
    office.changeCoordinator();
    assertThat(office.effects).as("finished tasks").noneMatch(SchedulerEffect.PrepareOutput.class::isInstance);
    office.finishAll(Phase.REDUCE);

    assertThat(office.effects).anyMatch(SchedulerEffect.CommitOutput.class::isInstance);
  }

  @Test
  void aSubmissionIsAnsweredEvenIfPlanningTakesLong() {
    Office office = new Office(1, 1, 1, 1);
    office.input(new SchedulerInput.SubmitRequested(1, World.spec("x"), "r"));
    assertThat(office.replies()).isEmpty();

    office.pass(2_500);

    assertThat(office.replies()).singleElement().isInstanceOfSatisfying(JobReply.Submitted.class,
        reply -> assertThat(reply.job().state()).isEqualTo(State.PLANNING));
  }

  @Test
  void aLargePlanIsRecordedInSeveralParts() {
    Office office = new Office(1, 1, 200, 1);
    office.submit("a");

    assertThat(office.effects.stream().filter(effect -> effect instanceof SchedulerEffect.Append(var change)
        && change instanceof JobChange.SplitsAdded)).hasSizeGreaterThan(5);
    assertThat(office.status("job-1").map().tasks()).isEqualTo(200);
  }

  @Test
  void onlyTheLatestEndedJobsAreRemembered() {
    Office office = new Office(1, 1, 1, 1);
    for (int i = 1; i <= 102; i++) {
      office.submit("r" + i);
      office.finishAll(Phase.MAP);
      office.finishAll(Phase.REDUCE);
      office.input(new SchedulerInput.OutputCommitted("job-" + i, Optional.empty()));
    }

    assertThat(office.state.jobs().jobs().keySet()).containsExactlyElementsOf(LongStream.rangeClosed(3, 102).boxed().toList());
  }

  @Test
  void afterAPauseACoordinatorDoesNotConsiderWorkersDead() {
    Office office = new Office(2, 1, 2, 1);
    office.submit("a");
    office.done(office.latest("job-1/m-00000"));

    office.passWithoutReports(60_000);

    assertThat(office.status("job-1").map().done()).isEqualTo(1);
  }

  private static List<String> jobsRunning(Office office) {
    return office.running.keySet().stream().map(attempt -> attempt.task().jobId()).sorted().toList();
  }

  @Test
  void attemptNumbersAreNeverReused() {
    Office office = new Office(2, 1, 2, 1);
    office.submit("a");
    office.done(office.latest("job-1/m-00000"));
    office.restart("n1");
    office.restart("n2");
    office.finishAll(Phase.MAP);

    Set<Long> numbers = office.works.keySet().stream().map(AttemptId::attempt).collect(Collectors.toSet());
    assertThat(numbers).hasSameSizeAs(office.works.keySet());
  }
}
