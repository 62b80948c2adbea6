package io.flotilla.mapreduce.scheduler;

import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Counts the attempts of an unfinished task that this coordinator started.
 *
 * @param failedOn nodes where the task has failed in this round, as far as this coordinator has heard
 */
record AttemptCounts(int started, int retries, int backups, SortedSet<String> failedOn) {
  static final AttemptCounts NONE = new AttemptCounts(0, 0, 0, Collections.emptySortedSet());

  AttemptCounts withStart(boolean isRetry, boolean isBackup) {
    return new AttemptCounts(started + 1, retries + (isRetry ? 1 : 0), backups + (isBackup ? 1 : 0), failedOn);
  }

  AttemptCounts withFailedOn(Set<String> nodes) {
    return new AttemptCounts(started, retries, backups, Collections.unmodifiableSortedSet(new TreeSet<>(nodes)));
  }
}
