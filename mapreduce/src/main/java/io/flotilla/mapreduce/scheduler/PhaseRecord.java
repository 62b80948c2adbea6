package io.flotilla.mapreduce.scheduler;

import static io.flotilla.raft.Checks.check;

import io.flotilla.mapreduce.job.Counters;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The part of a phase's state that survives a change of coordinator. Attempts in progress are not included, because the workers report them.
 *
 * @param tasks number of tasks. They are numbered from 0
 * @param retries of finished tasks; see {@link io.flotilla.mapreduce.job.JobStatus.PhaseStatus}
 * @param backups of finished tasks
 */
public record PhaseRecord(int tasks, SortedMap<Integer, DoneTask> done, SortedMap<Integer, TaskFailure> failures, int retries, int backups) {
  public PhaseRecord {
    done = Collections.unmodifiableSortedMap(new TreeMap<>(done));
    failures = Collections.unmodifiableSortedMap(new TreeMap<>(failures));
    check(done.isEmpty() || (done.firstKey() >= 0 && done.lastKey() < tasks), "finished tasks %s are below %d", done.keySet(), tasks);
  }

  static PhaseRecord of(int tasks) {
    return new PhaseRecord(tasks, Collections.emptySortedMap(), Collections.emptySortedMap(), 0, 0);
  }

  /** Whether the log shows that a task of the phase has run, even if its result was lost later. */
  boolean hasBegun() {
    return !done.isEmpty() || !failures.isEmpty();
  }

  public boolean isDone() {
    return done.size() == tasks;
  }

  public boolean isDone(int task) {
    return done.containsKey(task);
  }

  public TaskFailure failure(int task) {
    return failures.getOrDefault(task, TaskFailure.NONE);
  }

  /** Sums over the finished tasks. Each task counts once. */
  public Counters counters() {
    SortedMap<String, Long> sums = new TreeMap<>();
    done.values().forEach(task -> task.counters().values().forEach((name, value) -> sums.merge(name, value, Long::sum)));
    return new Counters(sums);
  }

  int badRecords() {
    return failures.values().stream().mapToInt(failure -> failure.badRecords().size()).sum();
  }

  PhaseRecord withDone(int task, DoneTask how, int moreRetries, int moreBackups) {
    SortedMap<Integer, DoneTask> more = new TreeMap<>(done);
    more.put(task, how);
    return new PhaseRecord(tasks, more, failures, retries + moreRetries, backups + moreBackups);
  }

  PhaseRecord withoutDone(int task, boolean unreachable) {
    SortedMap<Integer, DoneTask> fewer = new TreeMap<>(done);
    DoneTask lost = fewer.remove(task);
    return new PhaseRecord(tasks, fewer, failures, retries, backups)
        .withFailure(task, failure(task).withLoss(lost.site().node(), unreachable));
  }

  /** Adds the retries that the failures of unfinished tasks show. Each failed attempt of a task but the first was one. */
  PhaseRecord withUnfinishedRetries() {
    int more = failures.entrySet().stream().filter(task -> !isDone(task.getKey()))
        .mapToInt(task -> Math.max(0, task.getValue().failedAttempts().size() - 1)).sum();
    return new PhaseRecord(tasks, done, failures, retries + more, backups);
  }

  PhaseRecord withFailure(int task, TaskFailure failure) {
    SortedMap<Integer, TaskFailure> more = new TreeMap<>(failures);
    more.put(task, failure);
    return new PhaseRecord(tasks, done, more, retries, backups);
  }
}
