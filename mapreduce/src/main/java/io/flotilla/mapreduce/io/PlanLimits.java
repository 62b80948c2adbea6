package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.job.JobRefusedException;

/** Each replica of {@code meta} keeps a running job in its heap: the names of its files, and the size of each segment. */
final class PlanLimits {
  static final int MAX_FILES = Math.clamp(Runtime.getRuntime().maxMemory() / 2_048, 250_000, 100_000_000);
  private static final long MAX_SEGMENTS = Math.max(2_000_000, Runtime.getRuntime().maxMemory() / 256);
  /** A reduce task gets the addresses of all their outputs in one message. */
  private static final int MAX_MAP_TASKS = 20_000;

  private PlanLimits() {}

  static void checkFiles(int files) throws JobRefusedException {
    if (files > MAX_FILES) {
      throw JobRefusedException.invalid("the input must have at most %d files with the heap of these nodes".formatted(MAX_FILES));
    }
  }

  static void checkTasks(int maps, int reducers) throws JobRefusedException {
    if (maps > MAX_MAP_TASKS || (long) maps * reducers > MAX_SEGMENTS) {
      throw JobRefusedException.invalid(("the job would have %d map tasks and %d reduce tasks, but the limits are %d map tasks and a "
          + "product of %d; use fewer reducers, or a larger flotilla.mapreduce.split-size").formatted(maps, reducers, MAX_MAP_TASKS, MAX_SEGMENTS));
    }
  }
}
