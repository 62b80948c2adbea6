package io.flotilla.mapreduce.scheduler;

import static io.flotilla.raft.Checks.check;

import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.MapOutput;
import io.flotilla.mapreduce.job.RecordPosition;
import io.flotilla.mapreduce.job.TablePlace;
import io.flotilla.mapreduce.job.TaskId;
import io.flotilla.mapreduce.job.TaskId.Phase;
import io.flotilla.mapreduce.job.TaskProgress;
import io.flotilla.mapreduce.job.TaskWork;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Fills free slots. Each slot goes to the job with the fewest attempts in progress, so that jobs share the cluster fairly. Within a job, it goes
 * to an idle task. A task runs where most of its input is, if possible. If no job has an idle task, the slot goes to a backup attempt of a
 * straggler.
 */
final class Assignment {
  /** Number range for the attempts of one job in one epoch. The next epoch uses higher numbers. */
  private static final long ATTEMPTS_PER_EPOCH = 1_000_000;

  /** How much longer than the median a straggler takes (§3.6 of the paper). */
  private static final int STRAGGLER_FACTOR = 2;
  /** Comparing all idle tasks would make each choice slower, the more tasks a job has. */
  private static final int COMPARED_REDUCE_TASKS = 64;

  private record Choice(TaskId task, String node, boolean isBackup) {}

  private final Draft draft;
  private final SortedMap<String, Integer> free = new TreeMap<>();
  private final Map<Long, Locality> localityByJob = new HashMap<>();

  private Assignment(Draft draft) {
    this.draft = draft;
    draft.workers.forEach((node, worker) -> {
      long occupied = draft.attempts.values().stream().filter(attempt -> attempt.node().equals(node)).count();
      if (draft.now.millis() - worker.heardMillis() <= draft.settings.suspectMillis() && occupied < worker.slots()) {
        free.put(node, (int) (worker.slots() - occupied));
      }
    });
  }

  static void assign(Draft draft) {
    Assignment assignment = new Assignment(draft);
    assignment.fill(assignment::idle);
    assignment.fill(assignment::straggler);
  }

  private void fill(Function<JobRecord, Optional<Choice>> chooser) {
    if (draft.isAdopting()) {
      return;
    }
    while (!free.isEmpty()) {
      Optional<Choice> choice = byShare().map(chooser).flatMap(Optional::stream).findFirst();
      if (choice.isEmpty()) {
        return;
      }
      start(choice.get());
    }
  }

  private Stream<JobRecord> byShare() {
    Map<String, Long> shares = draft.attempts.values().stream()
        .collect(Collectors.groupingBy(attempt -> attempt.id().task().jobId(), Collectors.counting()));
    return draft.jobs().jobs().values().stream()
        .filter(job -> job.stage() instanceof Stage.Running && draft.prepared.contains(job.number()))
        .sorted(Comparator.comparingLong(job -> shares.getOrDefault(job.id(), 0L)));
  }

  private Optional<Choice> idle(JobRecord job) {
    Stage.Running running = (Stage.Running) job.stage();
    return running.map().isDone() ? idleReduce(job, running) : idleMap(job, running);
  }

  private IntStream idleTasks(JobRecord job, Phase phase, PhaseRecord record) {
    Set<Integer> taken = draft.attempts.values().stream().filter(attempt -> !attempt.cancelled()).map(attempt -> attempt.id().task())
        .filter(task -> task.jobId().equals(job.id()) && task.phase() == phase).map(TaskId::number)
        .collect(Collectors.toCollection(HashSet::new));
    Set<Integer> waiting = draft.attemptCounts.keySet().stream()
        .filter(task -> task.jobId().equals(job.id()) && task.phase() == phase && free.keySet().stream().noneMatch(node -> mayRun(task, node)))
        .map(TaskId::number).collect(Collectors.toCollection(HashSet::new));
    return IntStream.range(0, record.tasks()).filter(task -> !record.isDone(task) && !taken.contains(task) && !waiting.contains(task));
  }

  /**
   * A task returns to a node where it has failed only after all others had their turn. A broken node, such as one with a full disk, always has a
   * free slot, so it would otherwise use up the task's attempts while the other nodes are busy.
   */
  private boolean mayRun(TaskId task, String node) {
    Set<String> failedOn = draft.attemptCounts(task).failedOn();
    return !failedOn.contains(node) || !draft.hasSlotsOutside(failedOn);
  }

  /** A slot never waits for local input. Without any, it gets the first idle task. */
  private Optional<Choice> idleMap(JobRecord job, Stage.Running running) {
    List<Integer> idle = idleTasks(job, Phase.MAP, running.map()).boxed().toList();
    return idle.stream().findFirst()
        .map(first -> localMap(job, running, idle).orElseGet(() -> place(running, new TaskId(job.id(), Phase.MAP, first))));
  }

  private Optional<Choice> localMap(JobRecord job, Stage.Running running, List<Integer> idle) {
    if (job.spec().input().stream().noneMatch(input -> input.startsWith(JobSpec.OBJECTS))) {
      return Optional.empty();
    }
    return localityByJob.computeIfAbsent(job.number(), _ -> new Locality(running))
        .best(idle, free, match -> mayRun(new TaskId(job.id(), Phase.MAP, match.task()), match.node()))
        .map(match -> new Choice(new TaskId(job.id(), Phase.MAP, match.task()), match.node(), false));
  }

  /** Prefers the task with the largest input, because it takes longest. */
  private Optional<Choice> idleReduce(JobRecord job, Stage.Running running) {
    return idleTasks(job, Phase.REDUCE, running.reduce()).limit(COMPARED_REDUCE_TASKS)
        .mapToObj(task -> Map.entry(task, partitionBytes(running.map(), task))).max(Map.Entry.comparingByValue())
        .map(largest -> place(running, new TaskId(job.id(), Phase.REDUCE, largest.getKey())));
  }

  private static long partitionBytes(PhaseRecord map, int partition) {
    long bytes = 0;
    for (DoneTask done : map.done().values()) {
      bytes += done.segmentBytes().get(partition);
    }
    return bytes;
  }

  /** Chooses a node for an attempt. Avoids the node where the task last failed or its output was lost, because it may have caused the problem. */
  private Choice place(Stage.Running running, TaskId task) {
    PhaseRecord phase = task.phase() == Phase.MAP ? running.map() : running.reduce();
    return new Choice(task, bestNode(running, task, phase.failure(task.number()).lastNode()), false);
  }

  /** Chooses a node with a free slot: first one other than {@code avoided}, then the one with the most input, then the one with the most slots. */
  private String bestNode(Stage.Running running, TaskId task, String avoided) {
    Map<String, Long> inputBytes = inputBytes(running, task);
    return free.entrySet().stream().filter(node -> mayRun(task, node.getKey())).min(Comparator
        .<Map.Entry<String, Integer>, Boolean>comparing(node -> avoided.equals(node.getKey()))
        .thenComparingLong(node -> -inputBytes.getOrDefault(node.getKey(), 0L))
        .thenComparingInt(node -> -node.getValue())).orElseThrow().getKey();
  }

  /** Returns how much of a task's input is on each node. For a map task, only objects count. */
  private static Map<String, Long> inputBytes(Stage.Running running, TaskId task) {
    return task.phase() == Phase.MAP ? running.plan().splits().get(task.number()).bytesByNode() : running.map().done().values().stream()
        .collect(Collectors.groupingBy(done -> done.site().node(), Collectors.summingLong(done -> done.segmentBytes().get(task.number()))));
  }

  private Optional<Choice> straggler(JobRecord job) {
    Stage.Running running = (Stage.Running) job.stage();
    Phase phase = running.map().isDone() ? Phase.REDUCE : Phase.MAP;
    PhaseRecord record = phase == Phase.MAP ? running.map() : running.reduce();
    long medianMillis = PhaseSummary.medianMillis(record);
    // With less than half of the phase done, the remaining tasks may all take this long.
    if (record.done().size() * 2 < record.tasks() || record.done().isEmpty()) {
      return Optional.empty();
    }
    return draft.attempts.values().stream()
        .filter(attempt -> attempt.id().task().jobId().equals(job.id()) && attempt.id().task().phase() == phase)
        .filter(attempt -> isStraggler(attempt, medianMillis))
        .min(Comparator.comparingLong(AttemptState::startedMillis))
        .map(attempt -> new Choice(attempt.id().task(), bestNode(running, attempt.id().task(), attempt.node()), true));
  }

  private boolean isStraggler(AttemptState attempt, long medianMillis) {
    long elapsedMillis = draft.now.millis() - attempt.startedMillis();
    double fraction = attempt.progress().fraction();
    boolean soonDone = fraction > 0 && elapsedMillis * (1 - fraction) / fraction < medianMillis;
    boolean elsewhere = free.keySet().stream().anyMatch(node -> !node.equals(attempt.node()) && mayRun(attempt.id().task(), node));
    return !attempt.cancelled() && elsewhere && !soonDone && elapsedMillis >= draft.settings.backupAfterMillis()
        && elapsedMillis >= STRAGGLER_FACTOR * medianMillis
        && draft.isWanted(attempt.id().task()) && draft.live(attempt.id().task()).count() == 1;
  }

  private void start(Choice choice) {
    TaskId task = choice.task();
    AttemptCounts counts = draft.attemptCounts(task);
    boolean isRetry = !choice.isBackup() && (counts.started() > 0 || !draft.phase(task).orElseThrow().failure(task.number()).isNone());
    draft.attemptCounts.put(task, counts.withStart(isRetry, choice.isBackup()));
    AttemptId id = new AttemptId(task, nextAttempt(draft.jobs().find(task.jobId()).orElseThrow()));
    TaskWork work = work(id);
    Optional<String> excess = JobLimits.ofWork(draft, work);
    if (excess.isPresent()) {
      draft.decide(task.jobId(), JobResult.failed(excess.get()));
      return;
    }
    draft.attempts.put(id, new AttemptState(id, choice.node(), draft.now.millis(), choice.isBackup(), Optional.of(work),
        TaskProgress.NONE, false));
    draft.effect(new SchedulerEffect.Start(choice.node(), work, choice.isBackup()));
    free.computeIfPresent(choice.node(), (_, slots) -> slots > 1 ? slots - 1 : null);
  }

  private long nextAttempt(JobRecord job) {
    int count = draft.started.merge(job.number(), 1, Integer::sum);
    check(count < ATTEMPTS_PER_EPOCH, "%s has fewer than %d attempts", job.id(), ATTEMPTS_PER_EPOCH);
    return draft.jobs().epoch() * ATTEMPTS_PER_EPOCH + count;
  }

  private TaskWork work(AttemptId id) {
    TaskId task = id.task();
    JobRecord job = draft.jobs().find(task.jobId()).orElseThrow();
    Stage.Running running = (Stage.Running) job.stage();
    List<RecordPosition> badRecords = draft.phase(task).orElseThrow().failure(task.number()).badRecordList();
    return switch (task.phase()) {
      case MAP -> {
        InputSplit split = running.plan().splits().get(task.number());
        yield running.plan().reducers() == 0
            ? new TaskWork.MapOnlyWork(id, job.spec(), split, badRecords, job.submittedMillis())
            : new TaskWork.MapWork(id, job.spec(), split, running.plan().reducers(), running.plan().boundaries(), badRecords);
      }
      case REDUCE -> {
        TaskWork.ReduceWork reduce = new TaskWork.ReduceWork(id, job.spec(), mapOutputs(job, running.map()), badRecords);
        yield TablePlace.of(job.spec().output()).isPresent() ? new TaskWork.TableWork(reduce, job.submittedMillis()) : reduce;
      }
    };
  }

  private static List<MapOutput> mapOutputs(JobRecord job, PhaseRecord map) {
    return map.done().entrySet().stream().map(task -> new MapOutput(
        new AttemptId(new TaskId(job.id(), Phase.MAP, task.getKey()), task.getValue().attempt()), task.getValue().site().node(),
        task.getValue().site().host(), task.getValue().site().port(), MapOutput.secretOf(job.id(), task.getValue().site().secret()))).toList();
  }
}
