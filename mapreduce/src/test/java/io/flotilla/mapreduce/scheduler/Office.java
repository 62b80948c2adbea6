package io.flotilla.mapreduce.scheduler;

import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.InputRange.FileRange;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.JobClient.JobReply;
import io.flotilla.mapreduce.job.JobPlan;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.JobStatus;
import io.flotilla.mapreduce.job.MapReduceSettings.Scheduling;
import io.flotilla.mapreduce.job.RecordPosition;
import io.flotilla.mapreduce.job.TaskId.Phase;
import io.flotilla.mapreduce.job.TaskOutcome;
import io.flotilla.mapreduce.job.TaskProgress;
import io.flotilla.mapreduce.job.TaskWork;
import io.flotilla.mapreduce.scheduler.WorkerReport.EndedAttempt;
import io.flotilla.mapreduce.scheduler.WorkerReport.RunningAttempt;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** One scheduler with simulated workers. Time advances only through {@link #pass}. */
final class Office {
  static final Scheduling SETTINGS = new Scheduling(1_500, 5_000, 3_000, 3, 4, 400, 5_000, 2_000_000, 900_000, 512 << 20);

  private SortedMap<String, String> params = new TreeMap<>();

  /** Attempts in progress by node, in the order in which they were started. */
  final Map<AttemptId, String> running = new LinkedHashMap<>();
  final Map<AttemptId, TaskWork> works = new LinkedHashMap<>();
  final List<AttemptId> backups = new ArrayList<>();
  final List<SchedulerEffect> effects = new ArrayList<>();
  SchedulerState state;

  private final Map<String, Integer> slots = new TreeMap<>();
  private final Map<String, Long> incarnations = new TreeMap<>();
  private final Map<AttemptId, Double> fractions = new LinkedHashMap<>();
  private final List<InputSplit> splits = new ArrayList<>();
  private final int reducers;
  private long nowMillis = 50_000;
  private long reports;

  /** Creates nodes n1, n2 and so on with this number of slots. Each job has this number of tasks. */
  Office(int nodes, int slotsEach, int maps, int reducers) {
    this.reducers = reducers;
    IntStream.range(0, maps).forEach(m -> splits.add(new InputSplit(List.of(new FileRange("/in/" + m, 0, 9)))));
    IntStream.rangeClosed(1, nodes).forEach(n -> slots.put("n" + n, slotsEach));
    slots.keySet().forEach(node -> incarnations.put(node, 1L));
    JobRegistry jobs = JobRegistry.EMPTY.apply(new JobCommand.Coordinate("n1/1")).next();
    state = SchedulerState.begin("n1", now(), slots.keySet(), jobs);
    reportAll();
  }

  /** Later jobs ask to skip a record after two failures. */
  Office skippingBadRecords() {
    params = World.SKIPPING;
    return this;
  }

  JobStatus submit(String requestId) {
    return submit(requestId, "/in/*", splits);
  }

  JobStatus submit(String requestId, String glob, List<InputSplit> planned) {
    input(new SchedulerInput.SubmitRequested(1, new JobSpec("test", List.of(glob), "/out/" + requestId, 0, params, Optional.empty()),
        requestId));
    String jobId = "job-" + state.jobs().lastNumber();
    input(new SchedulerInput.Planned(jobId, new JobPlan(planned, reducers, List.of())));
    input(new SchedulerInput.OutputPrepared(jobId));
    return status(jobId);
  }

  void input(SchedulerInput input) {
    SchedulerStep step = Scheduler.step(state, SETTINGS, now(), input);
    state = step.next();
    step.effects().forEach(this::carryOut);
  }

  private void carryOut(SchedulerEffect effect) {
    effects.add(effect);
    switch (effect) {
      case SchedulerEffect.Start(var node, var work, var backup) -> {
        running.put(work.id(), node);
        works.put(work.id(), work);
        if (backup) {
          backups.add(work.id());
        }
      }
      case SchedulerEffect.Append _, SchedulerEffect.Cancel _, SchedulerEffect.Acknowledge _,
          SchedulerEffect.Forget _, SchedulerEffect.Plan _, SchedulerEffect.PrepareOutput _, SchedulerEffect.CommitOutput _,
          SchedulerEffect.StopPlanning _, SchedulerEffect.AbortOutput _, SchedulerEffect.Reply _ -> { }
    }
  }

  /** Advances the time. All workers except these send heartbeats. */
  void pass(long millis, String... silent) {
    long until = nowMillis + millis;
    while (nowMillis < until) {
      nowMillis = Math.min(until, nowMillis + 500);
      slots.keySet().stream().filter(node -> !List.of(silent).contains(node)).forEach(this::report);
      input(new SchedulerInput.Ticked());
    }
  }

  /** Pauses the whole cluster. */
  void passWithoutReports(long millis) {
    nowMillis += millis;
    input(new SchedulerInput.Ticked());
  }

  void reportAll() {
    slots.keySet().forEach(this::report);
  }

  private void report(String node) {
    report(node, List.of());
  }

  private void report(String node, List<EndedAttempt> ended) {
    reports++;
    List<RunningAttempt> now = running.entrySet().stream().filter(attempt -> attempt.getValue().equals(node))
        .map(attempt -> new RunningAttempt(attempt.getKey(),
            new TaskProgress(fractions.getOrDefault(attempt.getKey(), 0.0), Counters.NONE, Optional.empty()), 0)).toList();
    input(new SchedulerInput.Reported(new WorkerReport(site(node), reports, slots.get(node), now, ended, new TreeSet<>())));
  }

  private WorkerSite site(String node) {
    return new WorkerSite(node, incarnations.get(node), "host", 1, "");
  }

  void restart(String node) {
    running.values().removeIf(on -> on.equals(node));
    incarnations.merge(node, 1L, Long::sum);
    report(node);
  }

  /** Begins an epoch on the same node. The workers then report to it, one after another. */
  void changeCoordinator() {
    JobRegistry jobs = state.jobs().apply(new JobCommand.Coordinate("n1/" + (state.jobs().epoch() + 1))).next();
    state = SchedulerState.begin("n1", now(), slots.keySet(), jobs);
    input(new SchedulerInput.Ticked());
    reportAll();
  }

  void progress(AttemptId attempt, double fraction) {
    fractions.put(attempt, fraction);
  }

  void end(AttemptId attempt, TaskOutcome outcome, long millis) {
    String node = running.remove(attempt);
    report(node, List.of(new EndedAttempt(attempt, outcome, millis)));
  }

  void done(AttemptId attempt) {
    end(attempt, success(attempt), 1_000);
  }

  private TaskOutcome success(AttemptId attempt) {
    return attempt.task().phase() == Phase.MAP ? new TaskOutcome.MapDone(Counters.NONE, Collections.nCopies(reducers, 10L))
        : new TaskOutcome.ReduceDone(Counters.NONE);
  }

  void fail(AttemptId attempt, RecordPosition... at) {
    end(attempt, new TaskOutcome.Failed("boom", List.of(at).stream().findFirst(), false), 1_000);
  }

  /** Completes all attempts in progress, and those started afterwards, until none is left. */
  void finishAll(Phase phase) {
    while (running.keySet().stream().anyMatch(attempt -> attempt.task().phase() == phase)) {
      done(running.keySet().stream().filter(attempt -> attempt.task().phase() == phase).findFirst().orElseThrow());
    }
  }

  /** The latest attempt of this task. */
  AttemptId latest(String task) {
    return works.keySet().stream().filter(attempt -> attempt.task().toString().equals(task)).reduce((_, later) -> later).orElseThrow();
  }

  List<String> runningTasks() {
    return running.keySet().stream().map(attempt -> attempt.task().toString()).sorted().toList();
  }

  JobStatus status(String jobId) {
    return JobStatuses.of(state, state.jobs().find(jobId).orElseThrow());
  }

  List<JobReply> replies() {
    return effects.stream().filter(SchedulerEffect.Reply.class::isInstance).map(reply -> ((SchedulerEffect.Reply) reply).reply()).toList();
  }

  private Now now() {
    return new Now(nowMillis, nowMillis);
  }
}
