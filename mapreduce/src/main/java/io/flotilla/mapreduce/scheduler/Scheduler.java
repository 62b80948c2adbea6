package io.flotilla.mapreduce.scheduler;

import static io.flotilla.raft.Checks.check;

import io.flotilla.mapreduce.job.GlobLimits;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.JobClient.JobReply;
import io.flotilla.mapreduce.job.JobPlan;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.scheduler.SchedulerState.Waiting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides which task runs where (§3 of the paper). A pure function: state, time and input give the next state and the effects. It does not
 * depend on reliable messages, because each worker report contains the worker's full state.
 *
 * <p>This class moves jobs from stage to stage. {@link Reports} handles the reports of workers, and dead workers. {@link Failures} handles
 * failed attempts. {@link Plannings} decides when a job is planned. {@link Assignment} fills free slots.
 */
public final class Scheduler {
  /** A larger split would not fit into the messages between nodes. */
  private static final int MAX_SPLIT_BYTES = 1024 * 1024;
  /**
   * The longest wait before the coordinator answers. A submission waits until the job is planned and its output location exists. A cancellation
   * waits until the job has ended.
   */
  static final long ANSWER_MILLIS = 2_000;

  private Scheduler() {}

  /** Handles one input. Pure: equal arguments give an equal step. */
  public static SchedulerStep step(SchedulerState state, MapReduceSettings.Scheduling settings, Now now, SchedulerInput input) {
    Draft draft = new Draft(state, settings, now);
    switch (input) {
      case SchedulerInput.Ticked _ -> { }
      case SchedulerInput.Reported(var report) -> Reports.onReport(draft, report);
      case SchedulerInput.DiedPlanning(var node, var jobId, var deaths) -> Plannings.onDied(draft, node, jobId, deaths);
      case SchedulerInput.SubmitRequested submit -> onSubmit(draft, submit);
      case SchedulerInput.CancelRequested(var client, var jobId) -> onCancel(draft, client, jobId);
      case SchedulerInput.StatusRequested(var client, var jobId) -> answerWith(draft, client, jobId);
      case SchedulerInput.ListRequested(var client) ->
          draft.effect(new SchedulerEffect.Reply(client, JobStatuses.listed(draft.done().next(), settings.maxMessageBytes())));
      case SchedulerInput.Planned(var jobId, var plan) -> onPlanned(draft, jobId, plan);
      case SchedulerInput.OutputPrepared(var jobId) -> onOutputPrepared(draft, jobId);
      case SchedulerInput.Refused(var jobId, var reason, var why) -> onRefused(draft, jobId, reason, why);
      case SchedulerInput.OutputCommitted(var jobId, var failure) -> onOutputCommitted(draft, jobId, failure);
      case SchedulerInput.OutputAborted(var jobId) -> onOutputAborted(draft, jobId);
    }
    Reports.expire(draft);
    Plannings.advance(draft);
    draft.jobs().jobs().values().forEach(job -> advance(draft, job));
    Assignment.assign(draft);
    answerWaiting(draft);
    SchedulerStep step = draft.done();
    checkLaws(state, step.next());
    return step;
  }

  private static void checkLaws(SchedulerState before, SchedulerState after) {
    check(after.jobs().epoch() == before.jobs().epoch(), "the epoch does not change: %d, %d", before.jobs().epoch(), after.jobs().epoch());
    check(after.jobs().lastNumber() >= before.jobs().lastNumber(), "lastNumber does not decrease: %d, %d", before.jobs().lastNumber(),
        after.jobs().lastNumber());
  }

  private static void onSubmit(Draft draft, SchedulerInput.SubmitRequested submit) {
    if (draft.jobs().findRequest(submit.requestId()).isEmpty()) {
      JobChange submitted = new JobChange.Submitted(submit.spec(), submit.requestId(), draft.now.wallMillis());
      Optional<JobReply> refusal = JobLimits.ofChange(draft, submitted).or(() -> GlobLimits.excessOf(submit.spec()))
          .<JobReply>map(JobReply.Invalid::new).or(() -> JobLimits.ofQueue(draft, submit.spec()).map(JobReply.QueueFull::new));
      if (refusal.isPresent()) {
        draft.effect(new SchedulerEffect.Reply(submit.client(), refusal.get()));
        return;
      }
      draft.change(submitted);
    }
    JobRecord job = draft.jobs().findRequest(submit.requestId()).orElseThrow();
    if (!job.spec().equals(submit.spec()) && !job.spec().equals(submit.spec().inBrief())) {
      draft.effect(new SchedulerEffect.Reply(submit.client(), new JobReply.Conflict(
          "the session has used this sequence number for another job; submit this one with a higher number")));
      return;
    }
    draft.waiting.add(new Waiting.Submission(submit.client(), job.number(), draft.now.millis()));
  }

  private static void onCancel(Draft draft, long client, String jobId) {
    draft.jobs().find(jobId).filter(job -> job.stage() instanceof Stage.Planning || job.stage() instanceof Stage.Running)
        .ifPresent(_ -> draft.decide(jobId, JobResult.CANCELLED));
    draft.jobs().find(jobId).filter(job -> !job.isRefused()).ifPresentOrElse(
        job -> draft.waiting.add(new Waiting.Cancellation(client, job.number(), draft.now.millis())),
        () -> answerWith(draft, client, jobId));
  }

  private static void answerWith(Draft draft, long client, String jobId) {
    draft.effect(new SchedulerEffect.Reply(client, draft.jobs().find(jobId).filter(job -> !job.isRefused())
        .<JobReply>map(job -> new JobReply.Found(JobStatuses.of(draft.done().next(), job)))
        .orElseGet(() -> new JobReply.NotFound("no job %s".formatted(jobId)))));
  }

  private static void onPlanned(Draft draft, String jobId, JobPlan plan) {
    Plannings.onEnded(draft, jobId);
    Optional<JobRecord> unplanned = draft.jobs().find(jobId).filter(job -> job.stage() instanceof Stage.Planning);
    if (unplanned.isEmpty() || !Plannings.admits(draft, unplanned.get(), plan)) {
      return; // cancelled meanwhile, or it waits for room
    }
    Optional<InputSplit> tooLarge = plan.splits().stream()
        .filter(split -> bytes(jobId, split) > MAX_SPLIT_BYTES).findFirst();
    if (tooLarge.isPresent()) {
      onRefused(draft, jobId, JobRefusedException.Reason.INVALID, "one split of the input would have %d ranges: use shorter paths or"
          .formatted(tooLarge.get().ranges().size()) + " smaller splits (flotilla.mapreduce.split-size)");
      return;
    }
    int first = 0;
    for (List<InputSplit> chunk : chunks(draft.settings, jobId, plan.splits())) {
      draft.changeOrFail(jobId, new JobChange.SplitsAdded(jobId, first, chunk));
      first += chunk.size();
    }
    draft.changeOrFail(jobId, new JobChange.PlanCompleted(jobId, plan.reducers(), plan.boundaries()));
  }

  /** Returns at least one chunk, possibly empty. The first chunk replaces any partial plan left by an earlier coordinator. */
  private static List<List<InputSplit>> chunks(MapReduceSettings.Scheduling settings, String jobId, List<InputSplit> splits) {
    List<List<InputSplit>> chunks = new ArrayList<>();
    List<InputSplit> chunk = new ArrayList<>();
    int chunkBytes = 0;
    for (InputSplit split : splits) {
      int bytes = bytes(jobId, split);
      if (!chunk.isEmpty() && chunkBytes + bytes > settings.chunkBytes()) {
        chunks.add(chunk);
        chunk = new ArrayList<>();
        chunkBytes = 0;
      }
      chunk.add(split);
      chunkBytes += bytes;
    }
    chunks.add(chunk);
    return chunks;
  }

  private static int bytes(String jobId, InputSplit split) {
    return JobChange.CODEC.encode(new JobChange.SplitsAdded(jobId, 0, List.of(split))).length;
  }

  private static void onOutputPrepared(Draft draft, String jobId) {
    notBusy(draft, jobId);
    draft.jobs().find(jobId).ifPresent(job -> draft.prepared.add(job.number()));
  }

  private static void onRefused(Draft draft, String jobId, JobRefusedException.Reason reason, String why) {
    Plannings.onEnded(draft, jobId);
    notBusy(draft, jobId);
    // A late report may have shown that an earlier coordinator created the output location.
    if (draft.jobs().find(jobId).filter(job -> draft.prepared.contains(job.number())).isEmpty()) {
      draft.decide(jobId, isUnanswered(draft, jobId) ? JobResult.refused(reason, why) : JobResult.failed(why));
    }
  }

  /** Once a client may have got the job's id, the job is no longer refused, but fails. So the client can still find the reason. */
  private static boolean isUnanswered(Draft draft, String jobId) {
    return draft.waiting.stream().anyMatch(waiting -> waiting instanceof Waiting.Submission && JobRecord.id(waiting.jobNumber()).equals(jobId));
  }

  private static void onOutputCommitted(Draft draft, String jobId, Optional<String> failure) {
    notBusy(draft, jobId);
    draft.decide(jobId, failure.map(why -> JobResult.failed("the output could not be completed: " + why)).orElse(JobResult.SUCCEEDED));
  }

  private static void onOutputAborted(Draft draft, String jobId) {
    notBusy(draft, jobId);
    draft.jobs().find(jobId).filter(job -> job.stage() instanceof Stage.Ending).ifPresent(draft::end);
  }

  private static void notBusy(Draft draft, String jobId) {
    draft.jobs().find(jobId).ifPresent(job -> draft.busy.remove(job.number()));
  }

  private static void advance(Draft draft, JobRecord job) {
    switch (job.stage()) {
      case Stage.Running(_, var map, var reduce) when reduce.tasks() == 0 -> advanceMapOnly(draft, job, map, reduce);
      case Stage.Running(_, var map, var reduce) when reduce.isDone() -> maybeCommit(draft, job, map, reduce);
      case Stage.Running(_, var map, _) -> {
        Reports.reviveLostMaps(draft, job, map);
        maybePrepare(draft, job, map);
      }
      case Stage.Ending ending -> maybeEnd(draft, job, ending);
      case Stage.Planning _, Stage.Ended _ -> { }
    }
  }

  /** Map tasks have committed their output, so it is not lost with their nodes. */
  private static void advanceMapOnly(Draft draft, JobRecord job, PhaseRecord map, PhaseRecord reduce) {
    if (map.isDone()) {
      maybeCommit(draft, job, map, reduce);
    } else {
      maybePrepare(draft, job, map);
    }
  }

  private static void maybeCommit(Draft draft, JobRecord job, PhaseRecord map, PhaseRecord reduce) {
    if (draft.busy.contains(job.number())) {
      return;
    }
    Optional<String> skipped = Failures.ofSkippedRecords(map, reduce);
    if (skipped.isPresent()) {
      draft.decide(job.id(), JobResult.failed(skipped.get()));
    } else {
      draft.busy.add(job.number());
      draft.effect(new SchedulerEffect.CommitOutput(job.id(), job.spec()));
    }
  }

  /**
   * Creates the output location before any task starts. So if the job has a task that ran or is running, an earlier coordinator has created it. Then
   * it is not created again. Otherwise a temporary failure of the file system or the store could end a running job.
   */
  private static void maybePrepare(Draft draft, JobRecord job, PhaseRecord map) {
    if (map.hasBegun() || isRunning(draft, job)) {
      draft.prepared.add(job.number());
    } else if (!draft.isAdopting() && !draft.prepared.contains(job.number()) && draft.busy.add(job.number())) {
      draft.effect(new SchedulerEffect.PrepareOutput(job.id(), job.spec()));
    }
  }

  /** Removes partial output after all attempts of the job have ended. A job without a complete plan has written nothing. */
  private static void maybeEnd(Draft draft, JobRecord job, Stage.Ending ending) {
    if (ending.result().equals(JobResult.SUCCEEDED) || !ending.wasPlanned()) {
      draft.end(job);
    } else if (!draft.isAdopting() && !isRunning(draft, job) && draft.busy.add(job.number())) {
      draft.effect(new SchedulerEffect.AbortOutput(job.id(), job.spec()));
    }
  }

  private static boolean isRunning(Draft draft, JobRecord job) {
    return draft.attempts.keySet().stream().anyMatch(attempt -> attempt.task().jobId().equals(job.id()));
  }

  private static void answerWaiting(Draft draft) {
    draft.waiting.removeIf(waiting -> {
      boolean isEarly = draft.now.millis() - waiting.sinceMillis() < ANSWER_MILLIS;
      Optional<JobReply> answer = draft.jobs().find(JobRecord.id(waiting.jobNumber())).flatMap(job -> switch (waiting) {
        case Waiting.Submission _ -> afterSubmission(draft, job, isEarly);
        case Waiting.Cancellation _ -> afterCancellation(draft, job, isEarly);
      });
      answer.ifPresent(reply -> draft.effect(new SchedulerEffect.Reply(waiting.client(), reply)));
      return answer.isPresent();
    });
  }

  private static Optional<JobReply> afterCancellation(Draft draft, JobRecord job, boolean isEarly) {
    return job.isEnded() || !isEarly ? Optional.of(new JobReply.Found(JobStatuses.of(draft.done().next(), job))) : Optional.empty();
  }

  private static Optional<JobReply> afterSubmission(Draft draft, JobRecord job, boolean isEarly) {
    return switch (job.stage()) {
      case Stage.Planning _ when isEarly -> Optional.empty();
      case Stage.Running _ when isEarly && !draft.prepared.contains(job.number()) -> Optional.empty();
      case Stage.Ending(var result, _, _) when result.refusal().isPresent() -> Optional.of(refusal(result));
      case Stage.Ended(var result, _, _, _) when result.refusal().isPresent() -> Optional.of(refusal(result));
      case Stage.Planning _, Stage.Running _, Stage.Ending _, Stage.Ended _ ->
          Optional.of(new JobReply.Submitted(JobStatuses.of(draft.done().next(), job)));
    };
  }

  private static JobReply refusal(JobResult result) {
    String why = result.failure().orElse("");
    return switch (result.refusal().orElseThrow()) {
      case INVALID -> new JobReply.Invalid(why);
      case CONFLICT -> new JobReply.Conflict(why);
    };
  }
}
