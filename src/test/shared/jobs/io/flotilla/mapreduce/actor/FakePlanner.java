package io.flotilla.mapreduce.actor;

import io.flotilla.mapreduce.job.InputRange.FileRange;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.JobPlan;
import io.flotilla.mapreduce.job.JobPlanner;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobRefusedException.Reason;
import io.flotilla.mapreduce.job.JobSpec;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Plans jobs with as many map tasks as their parameter {@code maps} requests. */
final class FakePlanner implements JobPlanner {
  final List<String> done = new CopyOnWriteArrayList<>();

  @Override
  public JobPlan plan(JobSpec spec, int slots) throws JobRefusedException {
    if (spec.input().contains("/none")) {
      throw new JobRefusedException(Reason.INVALID, "no file matches /none");
    }
    if (spec.input().contains("/hangs")) {
      done.add("hang");
      while (!Thread.currentThread().isInterrupted()) {
        LockSupport.park();
      }
      done.add("interrupted");
      throw JobRefusedException.invalid("cancelled");
    }
    int maps = Integer.parseInt(spec.params().get("maps"));
    return new JobPlan(IntStream.range(0, maps).mapToObj(m -> new InputSplit(List.of(new FileRange("/in/" + m, 0, 10))))
        .toList(), spec.reducers(), List.of());
  }

  @Override
  public void prepareOutput(String jobId, JobSpec spec) throws JobRefusedException {
    if (spec.output().equals("/taken")) {
      throw new JobRefusedException(Reason.CONFLICT, "/taken already exists");
    }
    done.add("prepare " + jobId);
  }

  @Override
  public void commitOutput(String jobId, JobSpec spec) throws JobRefusedException {
    if (spec.output().equals("/full")) {
      throw new JobRefusedException(Reason.INVALID, "no space left");
    }
    done.add("commit " + jobId);
  }

  @Override
  public void abortOutput(String jobId, JobSpec spec) {
    done.add("abort " + jobId);
  }
}
