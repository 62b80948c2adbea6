package io.flotilla.mapreduce.job;

import java.util.List;
import java.util.Optional;

/** How an attempt ended. */
public sealed interface TaskOutcome {
  /** The output is on this worker's disk, unless the job is map-only. {@code segmentBytes} has one size for each partition. */
  record MapDone(Counters counters, List<Long> segmentBytes) implements TaskOutcome {
    public MapDone {
      segmentBytes = List.copyOf(segmentBytes);
    }
  }

  /** The task's part of the output is in place. Two attempts may both report this, but there is only one part. */
  record ReduceDone(Counters counters) implements TaskOutcome {}

  /**
   * The attempt failed.
   *
   * @param reason shown to users: the exception and its message, the exit status, or the limit that was exceeded
   * @param at the record that was being processed, if any
   * @param lasting whether another attempt would fail in the same way, for example because the input is missing or the class does not load
   */
  record Failed(String reason, Optional<RecordPosition> at, boolean lasting) implements TaskOutcome {
    public Failed {
      reason = Texts.reason(reason);
    }
  }

  /** The output of these map attempts could not be fetched, even after retries. Their tasks have to run again. */
  record MapOutputLost(List<AttemptId> lost, String reason) implements TaskOutcome {
    public MapOutputLost {
      lost = List.copyOf(lost);
      reason = Texts.reason(reason);
    }
  }

  record Cancelled() implements TaskOutcome {}
}
