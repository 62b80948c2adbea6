package io.flotilla.mapreduce.job;

import io.flotilla.codec.Since;
import java.util.List;

/** One attempt of a task, with everything that a worker needs to run it. */
public sealed interface TaskWork {
  AttemptId id();

  JobSpec spec();

  /** Records on which earlier attempts failed repeatedly. The attempt skips and counts them (§4.6 of the paper). */
  List<RecordPosition> badRecords();

  /** Reads a split. */
  sealed interface Mapping extends TaskWork {
    InputSplit split();
  }

  /**
   * Reads a split and writes the partitioned and sorted output to the worker's disk.
   *
   * @param boundaries see {@link io.flotilla.mapreduce.job.JobPlan}
   */
  record MapWork(AttemptId id, JobSpec spec, InputSplit split, int reducers, List<byte[]> boundaries, List<RecordPosition> badRecords)
      implements Mapping {
    public MapWork {
      boundaries = List.copyOf(boundaries);
      badRecords = List.copyOf(badRecords);
    }
  }

  /** Commits one part of the job's output, without sorting. See {@link TableWork} for the time. */
  @Since(6)
  record MapOnlyWork(AttemptId id, JobSpec spec, InputSplit split, List<RecordPosition> badRecords, long submittedMillis)
      implements Mapping {
    public MapOnlyWork {
      badRecords = List.copyOf(badRecords);
    }
  }

  /** Fetches its partition from the output of each map task, merges, reduces, and commits one part of the job's output. */
  sealed interface Reducing extends TaskWork {
    List<MapOutput> mapOutputs();
  }

  /** A reduce task whose output is files or keys. */
  record ReduceWork(AttemptId id, JobSpec spec, List<MapOutput> mapOutputs, List<RecordPosition> badRecords) implements Reducing {
    public ReduceWork {
      mapOutputs = List.copyOf(mapOutputs);
      badRecords = List.copyOf(badRecords);
    }
  }

  /**
   * A reduce task whose output is a table.
   *
   * @param submittedMillis gives the timestamp of all its cells. Otherwise each attempt would add a version
   */
  @Since(2)
  record TableWork(ReduceWork reduce, long submittedMillis) implements Reducing {
    @Override
    public List<MapOutput> mapOutputs() {
      return reduce.mapOutputs();
    }

    @Override
    public AttemptId id() {
      return reduce.id();
    }

    @Override
    public JobSpec spec() {
      return reduce.spec();
    }

    @Override
    public List<RecordPosition> badRecords() {
      return reduce.badRecords();
    }
  }
}
