package io.flotilla.mapreduce.scheduler;

import static io.flotilla.raft.Checks.check;

import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.TaskId;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The state of a coordinator: the job registry, including changes that are not in the log yet, and the latest reports of the workers. Only the job
 * registry survives a change of coordinator. The next coordinator learns the rest from the workers.
 *
 * @param node id of the coordinator's node
 * @param beganMillis when the epoch began
 * @param latestMillis when the last step was taken
 * @param expected nodes that will report their attempts in progress, if they are alive
 * @param workers by node
 * @param attempts in the order in which they became known
 * @param attemptCounts of unfinished tasks
 * @param started number of attempts that this coordinator started, by job
 * @param prepared running jobs whose output location exists
 * @param busy jobs with a slow operation in progress, such as the commit of the output
 * @param plans by job
 * @param waiting clients that have not been answered yet
 */
public record SchedulerState(String node, long beganMillis, long latestMillis, SortedSet<String> expected, JobRegistry jobs,
    SortedMap<String, WorkerState> workers, Map<AttemptId, AttemptState> attempts,
    Map<TaskId, AttemptCounts> attemptCounts, SortedMap<Long, Integer> started, SortedSet<Long> prepared, SortedSet<Long> busy,
    SortedMap<Long, PlanState> plans, List<Waiting> waiting) {
  /** A client that gets its answer when its job has reached a certain stage, or after a time limit. */
  sealed interface Waiting {
    long client();

    long jobNumber();

    long sinceMillis();

    /** Waits until the job is planned and its output location exists, or until it is refused. */
    record Submission(long client, long jobNumber, long sinceMillis) implements Waiting {}

    /** Waits until all work for the job is finished. */
    record Cancellation(long client, long jobNumber, long sinceMillis) implements Waiting {}
  }

  public SchedulerState {
    expected = Collections.unmodifiableSortedSet(new TreeSet<>(expected));
    workers = Collections.unmodifiableSortedMap(new TreeMap<>(workers));
    attempts = Collections.unmodifiableMap(new LinkedHashMap<>(attempts));
    attemptCounts = Collections.unmodifiableMap(new LinkedHashMap<>(attemptCounts));
    started = Collections.unmodifiableSortedMap(new TreeMap<>(started));
    prepared = Collections.unmodifiableSortedSet(new TreeSet<>(prepared));
    busy = Collections.unmodifiableSortedSet(new TreeSet<>(busy));
    plans = Collections.unmodifiableSortedMap(new TreeMap<>(plans));
    waiting = List.copyOf(waiting);
    for (AttemptState attempt : attempts.values()) {
      check(workers.containsKey(attempt.node()), "attempt %s runs on a known worker: %s", attempt.id(), attempt.node());
    }
  }

  /** Number of slots, by node. */
  public SortedMap<String, Integer> slots() {
    SortedMap<String, Integer> slots = new TreeMap<>();
    workers.forEach((node, worker) -> slots.put(node, worker.slots()));
    return slots;
  }

  /**
   * Begins an epoch.
   *
   * @param jobs the job registry as read from the log, including the new epoch
   */
  public static SchedulerState begin(String node, Now now, Collection<String> expected, JobRegistry jobs) {
    return new SchedulerState(node, now.millis(), now.millis(), new TreeSet<>(expected), jobs, new TreeMap<>(), Map.of(), Map.of(),
        new TreeMap<>(), new TreeSet<>(), new TreeSet<>(), new TreeMap<>(), List.of());
  }
}
