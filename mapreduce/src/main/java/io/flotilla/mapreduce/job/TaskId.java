package io.flotilla.mapreduce.job;

import java.util.Locale;

/** One task of a job. {@code number} counts from 0 in each phase. The number of a reduce task is also the number of its partition. */
public record TaskId(String jobId, Phase phase, int number) {
  /** Reduce tasks start after all map tasks are done. */
  public enum Phase {
    MAP, REDUCE
  }

  /** The name of the task's part of the output. */
  public String partName() {
    return String.format(Locale.ROOT, "part-%s-%05d", phase == Phase.MAP ? "m" : "r", number);
  }

  @Override
  public String toString() {
    return "%s/%s-%05d".formatted(jobId, phase == Phase.MAP ? "m" : "r", number);
  }
}
