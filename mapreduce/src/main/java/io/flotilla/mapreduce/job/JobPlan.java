package io.flotilla.mapreduce.job;

import java.util.List;

/**
 * How a job is divided into tasks. The plan is made once, before the first task starts, and all attempts use the same plan.
 *
 * @param splits one for each map task
 * @param reducers number of reduce tasks; 0 for a map-only job
 * @param boundaries for a job with a total order: the first key of each partition except the first one, in ascending byte order. There is one
 *     boundary fewer than reducers. Empty for other jobs
 */
public record JobPlan(List<InputSplit> splits, int reducers, List<byte[]> boundaries) {
  public JobPlan {
    splits = List.copyOf(splits);
    boundaries = List.copyOf(boundaries);
  }
}
