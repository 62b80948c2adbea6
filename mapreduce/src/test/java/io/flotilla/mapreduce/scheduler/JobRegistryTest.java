package io.flotilla.mapreduce.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.mapreduce.actor.JobsStateMachine;
import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.InputRange.FileRange;
import io.flotilla.mapreduce.job.InputRange.KeyRange;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.JobRefusedException.Reason;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.JobStatus;
import io.flotilla.mapreduce.job.RecordPosition;
import io.flotilla.mapreduce.job.TaskId;
import io.flotilla.mapreduce.job.TaskId.Phase;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.RecordStateMachine.Outcome;
import io.flotilla.raft.machine.StateView;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class JobRegistryTest {
  private static final JobSpec SPEC =
      new JobSpec("wordcount", List.of("/in/*"), "/out", 2, new TreeMap<>(Map.of("a", "b")), Optional.of("/my.jar"));
  private static final InputSplit SPLIT = new InputSplit(List.of(new FileRange("/in/1", 0, 9), new KeyRange("a", "b")));
  private static final RecordPosition AT = new RecordPosition("/in/1", 3);
  private static final TaskId MAP_0 = new TaskId("job-1", Phase.MAP, 0);
  private static final TaskId REDUCE_1 = new TaskId("job-1", Phase.REDUCE, 1);

  /** The changes of one job from start to end, one of each kind. */
  private static final List<JobChange> LIFE = List.of(
      new JobChange.Submitted(SPEC, "r1", 1_000),
      new JobChange.SplitsAdded("job-1", 0, List.of(SPLIT)),
      new JobChange.SplitsAdded("job-1", 1, List.of(SPLIT)),
      new JobChange.PlanCompleted("job-1", 2, List.of()),
      new JobChange.AttemptFailed(new AttemptId(MAP_0, 7), "n1", "boom", Optional.of(AT)),
      new JobChange.RecordSkipped(MAP_0, AT),
      new JobChange.TaskDone(MAP_0, done(8), 1, 0),
      new JobChange.MapsLost(List.of(new AttemptId(MAP_0, 8)), true),
      new JobChange.TaskDone(MAP_0, done(9), 0, 1),
      new JobChange.TaskDone(REDUCE_1, done(1), 0, 0),
      new JobChange.Decided("job-1", JobResult.refused(Reason.CONFLICT, "why")),
      new JobChange.Ended("job-1", 2_000, 5));

  private static DoneTask done(long attempt) {
    return new DoneTask(attempt, new WorkerSite("n1", 77, "host", 9, ""), 50, new Counters(new TreeMap<>(Map.of("x", 1L))), List.of(4L, 5L));
  }

  @Test
  void aRepeatedChangeHasNoEffect() {
    JobRegistry once = JobRegistry.EMPTY;
    for (JobChange change : LIFE) {
      once = once.with(change);
      assertThat(once.with(change)).as("%s, repeated", change).isEqualTo(once);
    }
  }

  @Test
  void theRegistryRecordsTheWholeCourseOfAJob() {
    JobRegistry registry = JobRegistry.EMPTY;
    for (JobChange change : LIFE.subList(0, 10)) {
      registry = registry.with(change);
    }

    Stage.Running running = (Stage.Running) registry.find("job-1").orElseThrow().stage();
    assertThat(running.map().done().get(0).attempt()).isEqualTo(9);
    assertThat(running.map().failure(0).badRecords()).containsExactly(Map.entry(AT, "boom"));
    assertThat(running.map().failure(0).losses()).isEqualTo(1);
    assertThat(running.map().retries()).isEqualTo(1);
    assertThat(running.map().counters().get("x")).as("lost output no longer counts").isEqualTo(1);
    assertThat(running.reduce().isDone(1)).isTrue();
  }

  @Test
  void longDescriptionsAreShortenedWhenTheirJobEnds() {
    JobSpec spec = new JobSpec("j".repeat(1_000_000), Collections.nCopies(1_000, "/in"), "/out", 0, new TreeMap<>(), Optional.empty());
    JobRegistry registry = JobRegistry.EMPTY.with(new JobChange.Submitted(spec, "r1", 1_000));
    assertThat(registry.find("job-1").orElseThrow().spec()).isEqualTo(spec);

    registry = registry.with(new JobChange.Decided("job-1", JobResult.failed("x".repeat(1_000_000)))).with(new JobChange.Ended("job-1", 2_000, 5));

    JobRecord ended = registry.find("job-1").orElseThrow();
    assertThat(ended.spec().input()).hasSize(11).startsWith("/in").endsWith("…");
    assertThat(JobRegistry.CODEC.encode(registry)).hasSizeLessThan(3_000);
    assertThat(ended.inBrief()).as("shortened a second time").isEqualTo(ended);
  }

  @Test
  void aNewPlanReplacesAPartialOne() {
    JobRegistry registry = JobRegistry.EMPTY.with(LIFE.get(0)).with(LIFE.get(1)).with(LIFE.get(2)).with(LIFE.get(1));

    assertThat(registry.with(LIFE.get(3)).find("job-1").orElseThrow().stage())
        .isInstanceOfSatisfying(Stage.Running.class, running -> assertThat(running.plan().splits()).hasSize(1));
    assertThat(registry.with(new JobChange.SplitsAdded("job-1", 5, List.of(SPLIT)))).as("a gap").isEqualTo(registry);
  }

  @Test
  void onlyTheFirstCompletionOfATaskCounts() {
    JobRegistry registry = JobRegistry.EMPTY.with(LIFE.get(0)).with(LIFE.get(1)).with(LIFE.get(3)).with(LIFE.get(6));

    assertThat(registry.with(new JobChange.TaskDone(MAP_0, done(99), 0, 0))).isEqualTo(registry);
    assertThat(registry.with(new JobChange.MapsLost(List.of(new AttemptId(MAP_0, 99)), false))).as("output of another attempt").isEqualTo(registry);
  }

  @Test
  void changesOfADeposedCoordinatorAreRefused() {
    JobRegistry first = JobRegistry.EMPTY.apply(new JobCommand.Coordinate("n1/1")).next();
    Outcome<JobRegistry, LogReply> second = first.apply(new JobCommand.Coordinate("n2/1"));

    assertThat(second.reply()).isEqualTo(new LogReply.Accepted(2));
    assertThat(second.next().apply(new JobCommand.Coordinate("n2/1")).reply()).as("repeated").isEqualTo(new LogReply.Accepted(2));
    Outcome<JobRegistry, LogReply> late = second.next().apply(new JobCommand.Change(1, List.of(LIFE.get(0))));
    assertThat(late.reply()).isEqualTo(new LogReply.Deposed(2));
    assertThat(late.next()).isEqualTo(second.next());
  }

  @Test
  void commandsAreReadBackAsTheyWereWritten() throws IOException {
    for (JobCommand command : List.of(new JobCommand.Coordinate("n1/1"), new JobCommand.Change(3, LIFE))) {
      assertThat(JobCommand.CODEC.decode(JobCommand.CODEC.encode(command))).isEqualTo(command);
    }
  }

  @Test
  void theRegistryIsRestoredFromASnapshotAtEachStage() throws IOException {
    JobsStateMachine machine = new JobsStateMachine();
    machine.apply(1, 0, JobCommand.CODEC.encode(new JobCommand.Coordinate("n1/1")));
    for (JobChange change : LIFE) {
      machine.apply(1, 0, JobCommand.CODEC.encode(new JobCommand.Change(1, List.of(change))));
      JobsStateMachine other = new JobsStateMachine();
      other.restore(new ByteArrayInputStream(bytes(machine.snapshot())));
      assertThat(other.query(new byte[0]).orElseThrow()).isEqualTo(machine.query(new byte[0]).orElseThrow());
      assertThat(other.sizeBytes()).isEqualTo(machine.sizeBytes()).isPositive();
    }
  }

  @Test
  void aMalformedCommandIsReportedAndChangesNothing() throws IOException {
    JobsStateMachine machine = new JobsStateMachine();
    byte[] command = JobCommand.CODEC.encode(new JobCommand.Change(0, LIFE));
    for (int length = 0; length < command.length; length++) {
      byte[] reply = machine.apply(1, 0, Arrays.copyOf(command, length));
      assertThat(LogReply.CODEC.decode(reply)).as("%d bytes", length).isInstanceOf(LogReply.Malformed.class);
    }
    assertThat(JobRegistry.CODEC.decode(machine.query(new byte[0]).orElseThrow())).isEqualTo(JobRegistry.EMPTY);
  }

  @Test
  void theLocaleOfASummaryDoesNotCountInACheck() throws IOException {
    assertThat(hashesWith("job-1/m-00007")).isEqualTo(hashesWith("job-1/m-٠٠٠٠٧")).isNotEqualTo(hashesWith("job-1/m-00008"));
  }

  private static Map<String, String> hashesWith(String task) throws IOException {
    PhaseSummary phase = new PhaseSummary(1, 1, 0, 0, Counters.NONE, List.of(new JobStatus.SlowTask(task, "n1", 1, 1)),
        List.of(new JobStatus.BadRecord(task, AT, "boom")));
    JobRecord job = new JobRecord(1, "r1", SPEC, 0, new Stage.Ended(JobResult.SUCCEEDED, phase, phase, 1));
    JobsStateMachine machine = new JobsStateMachine();
    machine.restore(new ByteArrayInputStream(JobRegistry.CODEC.encode(new JobRegistry(1, "n1", 1, new TreeMap<>(Map.of(1L, job))))));
    return StateView.hashesOf(machine);
  }

  private static byte[] bytes(SnapshotContent content) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    content.writeTo(out);
    return out.toByteArray();
  }
}
