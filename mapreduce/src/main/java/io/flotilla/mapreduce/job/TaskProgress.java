package io.flotilla.mapreduce.job;

import java.util.Optional;

/**
 * Progress of an attempt. Each report also shows that the attempt is still advancing.
 *
 * @param fraction from 0 to 1, never decreases
 * @param at the record that is being processed, if any. If the job's code hangs, this shows where
 */
public record TaskProgress(double fraction, Counters counters, Optional<RecordPosition> at) {
  public static final TaskProgress NONE = new TaskProgress(0, Counters.NONE, Optional.empty());
  private static final int BRIEF_COUNTER_BYTES = 1024;

  /** For a worker's report, which holds the progress of all its slots. Large counters then show when their task is done. */
  public TaskProgress inBrief() {
    return new TaskProgress(fraction, counters.ownBytes() > BRIEF_COUNTER_BYTES ? counters.withoutOwn() : counters, Optional.empty());
  }
}
