package io.flotilla.mapreduce.scheduler;

import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.TaskId;
import io.flotilla.mapreduce.job.TaskId.Phase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A step that is being built: the next state, still mutable, and the effects so far. Exists only during one call of {@link Scheduler#step}. */
final class Draft {
  /** Number of ended jobs whose status is kept. */
  private static final int REMEMBERED_JOBS = 100;

  final MapReduceSettings.Scheduling settings;
  final Now now;
  final SortedMap<String, WorkerState> workers;
  final Map<AttemptId, AttemptState> attempts;
  final Map<TaskId, AttemptCounts> attemptCounts;
  final SortedMap<Long, Integer> started;
  final SortedSet<Long> prepared;
  final SortedSet<Long> busy;
  final SortedMap<Long, PlanState> plans;
  final List<SchedulerState.Waiting> waiting;

  private final SchedulerState before;
  private final List<SchedulerEffect> effects = new ArrayList<>();
  private JobRegistry jobs;

  Draft(SchedulerState before, MapReduceSettings.Scheduling settings, Now now) {
    this.before = before;
    this.settings = settings;
    this.now = now;
    this.jobs = before.jobs();
    this.workers = new TreeMap<>(before.workers());
    this.attempts = new LinkedHashMap<>(before.attempts());
    this.attemptCounts = new LinkedHashMap<>(before.attemptCounts());
    this.started = new TreeMap<>(before.started());
    this.prepared = new TreeSet<>(before.prepared());
    this.busy = new TreeSet<>(before.busy());
    this.plans = new TreeMap<>(before.plans());
    this.waiting = new ArrayList<>(before.waiting());
    long pausedMillis = now.millis() - before.latestMillis();
    if (pausedMillis > settings.suspectMillis()) {
      workers.replaceAll((_, worker) -> worker.heardLater(pausedMillis));
    }
  }

  SchedulerStep done() {
    return new SchedulerStep(new SchedulerState(before.node(), before.beganMillis(), now.millis(), before.expected(), jobs, workers, attempts,
        attemptCounts, started, prepared, busy, plans, waiting), effects);
  }

  JobRegistry jobs() {
    return jobs;
  }

  String node() {
    return before.node();
  }

  void effect(SchedulerEffect effect) {
    effects.add(effect);
  }

  void change(JobChange change) {
    jobs = jobs.with(change);
    effects.add(new SchedulerEffect.Append(change));
  }

  /** For a change whose size depends on the job. If it is too large, the job fails instead. */
  void changeOrFail(String jobId, JobChange change) {
    JobLimits.ofChange(this, change).ifPresentOrElse(why -> decide(jobId, JobResult.failed(why)), () -> change(change));
  }

  /** Whether workers may still report attempts that an earlier coordinator started. Starting those tasks now could run them twice. */
  boolean isAdopting() {
    return now.millis() - before.beganMillis() < settings.adoptionMillis() && !workers.keySet().containsAll(before.expected());
  }

  /** Whether the map output on a worker's disk can still be fetched, as far as the coordinator knows. */
  boolean isAlive(WorkerSite site) {
    WorkerState worker = workers.get(site.node());
    return worker == null
        ? now.millis() - before.beganMillis() <= settings.workerTimeoutMillis()
        : worker.site().incarnation() == site.incarnation();
  }

  /** The phase that the task belongs to. Empty if the job is not running or has no such task. */
  Optional<PhaseRecord> phase(TaskId task) {
    return jobs.find(task.jobId()).flatMap(job -> job.stage() instanceof Stage.Running running
        ? Optional.of(task.phase() == Phase.MAP ? running.map() : running.reduce()) : Optional.empty())
        .filter(phase -> task.number() < phase.tasks());
  }

  /** Whether the task still has to be done. */
  boolean isWanted(TaskId task) {
    return phase(task).map(phase -> !phase.isDone(task.number())).orElse(false);
  }

  /** Attempts of the task that are not cancelled. */
  Stream<AttemptState> live(TaskId task) {
    return attempts.values().stream().filter(attempt -> !attempt.cancelled() && attempt.id().task().equals(task));
  }

  PlanState plan(JobRecord job) {
    return plans.getOrDefault(job.number(), PlanState.NONE);
  }

  AttemptCounts attemptCounts(TaskId task) {
    return attemptCounts.getOrDefault(task, AttemptCounts.NONE);
  }

  /** If the task has now failed on all nodes, a new round begins with this failure. */
  void failedOn(TaskId task, String node) {
    Set<String> nodes = new TreeSet<>(attemptCounts(task).failedOn());
    nodes.add(node);
    attemptCounts.put(task, attemptCounts(task).withFailedOn(hasSlotsOutside(nodes) ? nodes : Set.of(node)));
  }

  /** Whether another worker takes tasks, now or when its slots are free. */
  boolean hasSlotsOutside(Set<String> nodes) {
    return workers.values().stream().anyMatch(worker -> worker.slots() > 0 && !nodes.contains(worker.site().node()));
  }

  void cancel(AttemptState attempt) {
    attempts.put(attempt.id(), attempt.withCancelled());
    effect(new SchedulerEffect.Cancel(attempt.node(), attempt.id()));
  }

  /** Records the first completion of a task and cancels its other attempts. */
  void taskDone(TaskId task, DoneTask how) {
    Stage.Running job = (Stage.Running) jobs.find(task.jobId()).orElseThrow().stage();
    Optional<String> excess = JobLimits.ofCounters(job, phase(task).orElseThrow(), how.counters());
    if (excess.isPresent()) {
      decide(task.jobId(), JobResult.failed(excess.get()));
      return;
    }
    AttemptCounts counts = attemptCounts(task);
    attemptCounts.remove(task);
    changeOrFail(task.jobId(), new JobChange.TaskDone(task, how, counts.retries(), counts.backups()));
    live(task).toList().forEach(this::cancel);
  }

  /** Records the result of a job, and cancels its planning and its attempts. */
  void decide(String jobId, JobResult result) {
    change(new JobChange.Decided(jobId, result));
    jobs.find(jobId).map(job -> plans.remove(job.number())).filter(PlanState::isInProgress)
        .ifPresent(_ -> effect(new SchedulerEffect.StopPlanning(jobId)));
    attempts.values().stream().filter(attempt -> attempt.id().task().jobId().equals(jobId) && !attempt.cancelled()).toList()
        .forEach(this::cancel);
    attemptCounts.keySet().removeIf(task -> task.jobId().equals(jobId));
  }

  /** Records that all work for the job is finished. */
  void end(JobRecord job) {
    // Refused jobs come on top. Otherwise they would displace the jobs that users see.
    int refused = (int) Math.min(REMEMBERED_JOBS, jobs.jobs().values().stream().filter(JobRecord::isRefused).count());
    change(new JobChange.Ended(job.id(), now.wallMillis(), REMEMBERED_JOBS + refused));
    started.remove(job.number());
    prepared.remove(job.number());
    plans.remove(job.number());
    workers.keySet().forEach(node -> effect(new SchedulerEffect.Forget(node, job.id())));
  }
}
