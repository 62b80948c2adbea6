package io.flotilla.mapreduce.scheduler;

import io.flotilla.codec.RecordCodec;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.TaskWork;
import java.util.List;
import java.util.Optional;

/**
 * Bounds what a job's code and data can make large. Each check returns the reason for which the job must fail. Otherwise the log
 * would refuse the same command in each epoch, and no other job could run.
 */
final class JobLimits {
  /** The registry keeps the counters of each finished task. */
  private static final long ALL_TASKS_COUNTER_BYTES = 16 << 20;
  /** The descriptions of all jobs that have not ended may take this part of the heap. Snapshots and a new coordinator copy them. */
  private static final int QUEUE_HEAP_DIVISOR = 32;
  /** Approximate sizes in memory: of a job, and of an input or a parameter without its text. */
  private static final long JOB_BYTES = 4096;
  private static final long ELEMENT_BYTES = 64;
  private static final RecordCodec<JobSpec> SPEC = RecordCodec.of(JobSpec.class);
  private static final RecordCodec<TaskWork> WORK = RecordCodec.of(TaskWork.class);

  private JobLimits() {}

  static Optional<String> ofChange(Draft draft, JobChange change) {
    return ofSize(draft, "its description or a change of its state", JobChange.CODEC.encode(change).length);
  }

  /** Returns why the job must be submitted again later. An empty queue takes any job. */
  static Optional<String> ofQueue(Draft draft, JobSpec spec) {
    List<JobRecord> queue = draft.jobs().jobs().values().stream().filter(job -> !job.isEnded()).toList();
    long queuedBytes = queue.stream().mapToLong(job -> heapBytes(job.spec())).sum();
    long limitBytes = draft.settings.heapBytes() / QUEUE_HEAP_DIVISOR;
    if (queue.isEmpty() || queuedBytes + heapBytes(spec) <= limitBytes) {
      return Optional.empty();
    }
    return Optional.of(("the queue of jobs is full: %d jobs take %d bytes and this one needs %d, but the limit is %d with the heap of these "
        + "nodes; wait for a job to end, or cancel one").formatted(queue.size(), queuedBytes, heapBytes(spec), limitBytes));
  }

  private static long heapBytes(JobSpec spec) {
    return JOB_BYTES + SPEC.encode(spec).length + ELEMENT_BYTES * (spec.input().size() + 2L * spec.params().size());
  }

  static Optional<String> ofWork(Draft draft, TaskWork work) {
    return ofSize(draft, "the description of a task", WORK.encode(work).length);
  }

  private static Optional<String> ofSize(Draft draft, String what, int bytes) {
    if (bytes <= draft.settings.maxMessageBytes()) {
      return Optional.empty();
    }
    return Optional.of(("the job is too large: %s has %d bytes, but flotilla.raft.max-command-size and Pekko's maximum-frame-size "
        + "allow %d; use fewer inputs, tasks or counters").formatted(what, bytes, draft.settings.maxMessageBytes()));
  }

  /** Checks the counters of a task that is not yet recorded as done. */
  static Optional<String> ofCounters(Stage.Running job, PhaseRecord phase, Counters counters) {
    int tasks = job.map().tasks() + job.reduce().tasks();
    long ownBytes = counters.ownBytes();
    if (ownBytes * tasks > ALL_TASKS_COUNTER_BYTES && ownBytes <= Counters.MAX_BYTES) {
      return Optional.of("with %d tasks, %s".formatted(tasks, Counters.overLimit(ALL_TASKS_COUNTER_BYTES / tasks)));
    }
    // Summing takes long with many tasks, and most tasks bring no new name.
    boolean mayGrow = ownBytes > 0 && phase.done().values().stream().limit(1)
        .noneMatch(done -> done.counters().values().keySet().containsAll(counters.values().keySet()));
    if (mayGrow && job.map().counters().plus(job.reduce().counters()).plus(counters).ownBytes() > Counters.MAX_BYTES) {
      return Optional.of(Counters.overLimit(Counters.MAX_BYTES));
    }
    return Optional.empty();
  }
}
