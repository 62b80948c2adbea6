package io.flotilla.mapreduce.scheduler;

import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.JobOptions;
import io.flotilla.mapreduce.job.RecordPosition;
import io.flotilla.mapreduce.job.TaskId;
import io.flotilla.mapreduce.job.TaskOutcome;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Decides when failures of a task fail the whole job, and when a bad record is the cause (§4.6 of the paper). */
final class Failures {
  /** Number of records that one task may skip. With more of them, the task fails. */
  private static final int MAX_BAD_RECORDS = 100;
  /** The registry keeps the position and the error of each. */
  private static final int MAX_BAD_RECORDS_OF_PHASE = 10_000;

  private Failures() {}

  static void onFailed(Draft draft, AttemptId attempt, String node, TaskOutcome.Failed failed) {
    TaskId task = attempt.task();
    if (failed.lasting()) {
      draft.decide(task.jobId(), JobResult.failed("%s failed on %s%s: %s".formatted(name(task), node, at(failed.at()), failed.reason())));
      return;
    }
    draft.failedOn(task, node);
    draft.changeOrFail(task.jobId(), new JobChange.AttemptFailed(attempt, node, failed.reason(), failed.at()));
    TaskFailure failure = failure(draft, task);
    JobOptions options = draft.jobs().find(task.jobId()).orElseThrow().spec().options();
    int badRecordAttempts = options.attemptsBeforeSkip();
    Optional<RecordPosition> bad = failed.at().filter(position -> isBad(badRecordAttempts, failure, position));
    if (bad.isPresent() && draft.phase(task).orElseThrow().badRecords() < MAX_BAD_RECORDS_OF_PHASE) {
      draft.change(new JobChange.RecordSkipped(task, bad.get()));
    } else if (failure.failures() >= draft.settings.maxAttempts()) {
      draft.decide(task.jobId(), JobResult.failed("%s failed %d times, last on %s%s: %s%s".formatted(name(task),
          failure.failures(), failure.lastNode(), at(failure.lastAt()), failure.lastReason(), howToSkip(options, failure))));
    }
  }

  private static String howToSkip(JobOptions options, TaskFailure failure) {
    boolean isRecordToBlame = failure.lastAt().filter(at -> failure.failuresAt().getOrDefault(at, 0) > 1).isPresent();
    boolean couldAsk = !options.isStreaming() && options.attemptsBeforeSkip() == 0;
    return isRecordToBlame && couldAsk ? "; --bad-record-attempts 2 leaves such records out" : "";
  }

  private static boolean isBad(int badRecordAttempts, TaskFailure failure, RecordPosition position) {
    return badRecordAttempts > 0 && failure.badRecords().size() < MAX_BAD_RECORDS
        && !failure.badRecords().containsKey(position)
        && failure.failuresAt().getOrDefault(position, 0) >= badRecordAttempts;
  }

  /** Returns why a finished job must fail. If its code fails on most records, the code is bad, and not the records. */
  static Optional<String> ofSkippedRecords(PhaseRecord map, PhaseRecord reduce) {
    // The counter also includes the oversized lines that a setting allows to skip.
    long badInputs = Math.min(map.badRecords(), map.counters().get(Counters.SKIPPED_RECORDS));
    return ofSkipped("mapper", map, badInputs, Counters.MAP_INPUT_RECORDS)
        .or(() -> ofSkipped("reducer", reduce, reduce.counters().get(Counters.SKIPPED_RECORDS), Counters.REDUCE_INPUT_RECORDS));
  }

  private static Optional<String> ofSkipped(String code, PhaseRecord phase, long skipped, String inputCounter) {
    long records = phase.counters().get(inputCounter);
    if (2 * skipped <= records) {
      return Optional.empty();
    }
    return phase.failures().values().stream().flatMap(failure -> failure.badRecords().entrySet().stream()).findFirst()
        .map(bad -> "the %s failed on %d of %d records, and a job never skips more than half; first at %s: %s"
            .formatted(code, skipped, records, bad.getKey(), bad.getValue()));
  }

  /**
   * Fails the job if the output of a map task was lost too often. Otherwise two nodes that cannot reach each other would make the same map tasks
   * run forever.
   */
  static void judgeLosses(Draft draft, List<AttemptId> lost, String reason) {
    lost.stream().map(AttemptId::task).filter(task -> failure(draft, task).losses() >= draft.settings.maxLosses()).findFirst()
        .ifPresent(task -> draft.decide(task.jobId(), JobResult.failed("the output of %s could not be fetched %d times, last from %s: %s"
            .formatted(name(task), failure(draft, task).losses(), failure(draft, task).lastNode(), reason))));
  }

  private static TaskFailure failure(Draft draft, TaskId task) {
    return draft.phase(task).map(phase -> phase.failure(task.number())).orElse(TaskFailure.NONE);
  }

  private static String name(TaskId task) {
    return "%s task %d".formatted(task.phase().name().toLowerCase(Locale.ROOT), task.number());
  }

  private static String at(Optional<RecordPosition> position) {
    return position.map(at -> " at " + at).orElse("");
  }
}
