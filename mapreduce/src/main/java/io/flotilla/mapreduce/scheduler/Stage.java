package io.flotilla.mapreduce.scheduler;

import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.JobPlan;
import java.util.List;

/**
 * The stage of a job. Planning -> Running: the plan is complete. Planning or Running -> Ending: the result is decided.
 * Ending -> Ended: all work for the job is finished.
 */
public sealed interface Stage {
  /** The job is being divided into tasks. A plan may be too large for one command, so its splits arrive in several groups. */
  record Planning(List<InputSplit> splits) implements Stage {
    public Planning {
      splits = List.copyOf(splits);
    }
  }

  /** The tasks run. Then the output is committed. */
  record Running(JobPlan plan, PhaseRecord map, PhaseRecord reduce) implements Stage {}

  /** The result is decided, and no more tasks start. The partial output of a failed or cancelled job is removed. */
  record Ending(JobResult result, PhaseSummary map, PhaseSummary reduce) implements Stage {
    /** Without any task, the job has no output location. */
    boolean wasPlanned() {
      return map.tasks() > 0 || reduce.tasks() > 0;
    }
  }

  /** All work for the job is finished. */
  record Ended(JobResult result, PhaseSummary map, PhaseSummary reduce, long endedMillis) implements Stage {}
}
