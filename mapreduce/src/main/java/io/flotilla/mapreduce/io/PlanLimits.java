package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.job.JobPlan;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.MapReduceSettings;
import java.util.List;

/** Each replica of {@code meta} keeps a running job in its heap: the names of its files, and the size of each segment. */
final class PlanLimits {
  static final int MAX_FILES = Math.clamp(Runtime.getRuntime().maxMemory() / 2_048, 250_000, 100_000_000);
  static final long MAX_NAME_BYTES = Math.max(24 << 20, Runtime.getRuntime().maxMemory() / 64 * 3);
  static final long MAX_PIECES = 4L * MAX_FILES;
  private static final long MAX_SEGMENTS = Math.max(2_000_000, Runtime.getRuntime().maxMemory() / 256);
  /** A reduce task gets the addresses of all their outputs in one message. */
  private static final int MAX_MAP_TASKS = 20_000;

  private PlanLimits() {}

  static String rule(long most, String what) {
    return "the input must have at most %d %s with the heap of these nodes".formatted(most, what);
  }

  /** Each range of a file has the file's name. */
  static void checkNames(JobPlan plan) throws JobRefusedException {
    if (plan.nameBytes() > MAX_NAME_BYTES) {
      throw JobRefusedException.invalid(rule(MAX_NAME_BYTES, "bytes in the names of its splits"));
    }
  }

  /** Comes before the files are cut, because the splits alone could fill the heap. */
  static void checkSize(List<? extends FileSplits.Source> toCut, MapReduceSettings settings) throws JobRefusedException {
    double bytes = toCut.stream().mapToDouble(FileSplits.Source::sizeBytes).sum();
    if (bytes / settings.maxSplitBytes() > MAX_MAP_TASKS) {
      throw JobRefusedException.invalid("the input's %.0f bytes would need more than %d map tasks; use a larger flotilla.mapreduce.split-size"
          .formatted(bytes, MAX_MAP_TASKS));
    }
  }

  static void checkTasks(int maps, int reducers) throws JobRefusedException {
    if (maps > MAX_MAP_TASKS || (long) maps * reducers > MAX_SEGMENTS) {
      throw JobRefusedException.invalid(("the job would have %d map tasks and %d reduce tasks, but the limits are %d map tasks and a "
          + "product of %d; use fewer reducers, or a larger flotilla.mapreduce.split-size").formatted(maps, reducers, MAX_MAP_TASKS, MAX_SEGMENTS));
    }
  }
}
