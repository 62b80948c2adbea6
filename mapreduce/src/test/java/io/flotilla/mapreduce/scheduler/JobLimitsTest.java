package io.flotilla.mapreduce.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.codec.RecordCodec;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.JobClient;
import io.flotilla.mapreduce.job.JobPlan;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.TaskId;
import io.flotilla.mapreduce.job.TaskOutcome;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is too large for the log or for a message fails only its own job. */
class JobLimitsTest {
  private static final int FRAME_BYTES = 2 << 20;

  private final Office office = new Office(1, 1, 2, 1);

  private static TaskOutcome counted(String prefix, int counters) {
    SortedMap<String, Long> values = new TreeMap<>();
    IntStream.range(0, counters).forEach(counter -> values.put(prefix.repeat(200) + counter, 1L));
    return new TaskOutcome.MapDone(new Counters(values), List.of(1L));
  }

  private void assertFailed(String because) {
    assertThat(office.status("job-1").failure().orElse("")).contains(because);
    assertThat(office.submit("other").map().inProgress()).isOne();
    assertThat(office.effects).noneMatch(effect -> effect instanceof SchedulerEffect.Append(var change)
        && JobChange.CODEC.encode(change).length > FRAME_BYTES);
  }

  private void submitWith(int inputBytes, int boundaryBytes) {
    JobSpec spec = new JobSpec("test", List.of("/".repeat(inputBytes)), "/out", 2, new TreeMap<>(), Optional.empty());
    office.input(new SchedulerInput.SubmitRequested(1, spec, "a"));
    office.input(new SchedulerInput.Planned("job-1", new JobPlan(List.of(new InputSplit(List.of())), 2, List.of(new byte[boundaryBytes]))));
    office.input(new SchedulerInput.OutputPrepared("job-1"));
  }

  @Test
  void theCountersOfAllTasksCountTogether() {
    office.submit("a");
    office.end(office.latest("job-1/m-00000"), counted("a", 200), 1);
    office.end(office.latest("job-1/m-00001"), counted("b", 200), 1);
    assertFailed("counters");
  }

  @Test
  void aJobWithManyTasksMayHaveFewerCounters() {
    office.submit("a", "/in", Collections.nCopies(1_000, new InputSplit(List.of())));
    office.end(office.latest("job-1/m-00000"), counted("a", 200), 1);
    assertFailed("1001 tasks");
  }

  @Test
  void aChangeMustFitIntoTheLog() {
    submitWith(1, FRAME_BYTES);
    assertFailed("max-command-size");
  }

  @Test
  void aTaskMustFitIntoAMessage() {
    submitWith(FRAME_BYTES / 2, FRAME_BYTES / 2);
    assertFailed("maximum-frame-size");
  }

  @Test
  void aSubmissionMustFitIntoTheLog() {
    submitWith(FRAME_BYTES, 1);
    assertThat(office.replies().stream().map(reply -> reply.getClass().getSimpleName())).containsExactly("Invalid");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"/in/ | {0..9999} | 3000 | 1 | 16384 characters", "/in/ | {1,} | 100 | 100 | 16384 characters",
      "s3://in/ | {0..9999} | 1 | 11 | 100000 numbers"})
  void globsThatAreTooLargeTogetherAreRefusedBeforeTheyAreStored(String folder, String piece, int pieces, int globs, String limit) {
    List<String> input = Collections.nCopies(globs, folder + piece.repeat(pieces));
    office.input(new SchedulerInput.SubmitRequested(1, new JobSpec("test", input, "/out", 2, new TreeMap<>(), Optional.empty()), "a"));

    assertThat(office.replies()).singleElement()
        .isInstanceOfSatisfying(JobClient.JobReply.Invalid.class, invalid -> assertThat(invalid.detail()).contains(limit));
    assertThat(office.state.jobs().jobs()).isEmpty();
  }

  @Test
  void theNamesOfFilesAndKeysDoNotCountAsGlobs() {
    List<String> input = List.of("/in/a".repeat(10_000) + "*", "/in/\\[a]".repeat(10_000), "kv:" + "*".repeat(20_000));
    office.input(new SchedulerInput.SubmitRequested(1, new JobSpec("test", input, "/out", 2, new TreeMap<>(), Optional.empty()), "a"));

    assertThat(office.state.jobs().jobs()).hasSize(1);
  }

  @Test
  void aJobThatHasFailedCountsTheRetriesOfItsUnfinishedTasks() {
    office.submit("a");
    while (office.status("job-1").failure().isEmpty()) {
      office.fail(office.latest("job-1/m-00000"));
    }
    assertThat(office.status("job-1").map().retries()).isEqualTo(Office.SETTINGS.maxAttempts() - 1);
  }

  @Test
  void belowLevel8TheStoredSummaryIsThatOfOlderReplicas() {
    office.submit("a");
    office.fail(office.latest("job-1/m-00000"));
    office.fail(office.latest("job-1/m-00000"));
    JobRegistry before = office.state.jobs();
    JobCommand cancel = new JobCommand.Change(before.epoch(), List.of(new JobChange.Decided("job-1", JobResult.CANCELLED)));

    assertThat(Stream.of(7, 8).map(level -> (Stage.Ending) before.apply(cancel, level).next().find("job-1").orElseThrow().stage()))
        .extracting(ending -> ending.map().retries()).containsExactly(0, 1);
  }

  @Test
  void theListOfAllJobsFitsIntoAMessage() {
    for (int job = 1; job <= 50; job++) {
      office.submit("a" + job);
      office.end(office.latest("job-" + job + "/m-00000"), counted("a", 300), 1);
      office.finishAll(TaskId.Phase.MAP);
      office.finishAll(TaskId.Phase.REDUCE);
    }
    office.input(new SchedulerInput.ListRequested(2));
    JobClient.JobReply.Listed listed = (JobClient.JobReply.Listed) office.replies().getLast();
    assertThat(listed.jobs().size()).isEqualTo(50);
    assertThat(RecordCodec.of(JobClient.JobReply.class).encode(listed).length).isLessThan(FRAME_BYTES);
  }
}
