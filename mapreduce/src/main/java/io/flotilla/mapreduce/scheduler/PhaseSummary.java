package io.flotilla.mapreduce.scheduler;

import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.JobStatus.BadRecord;
import io.flotilla.mapreduce.job.JobStatus.SlowTask;
import io.flotilla.mapreduce.job.TaskId;
import io.flotilla.mapreduce.job.TaskId.Phase;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * What is kept of a phase after its job has ended.
 *
 * @param slowest the tasks that took longest, slowest first
 * @param badRecords the first records that were skipped
 */
public record PhaseSummary(int tasks, int done, int retries, int backups, Counters counters, List<SlowTask> slowest,
    List<BadRecord> badRecords) {
  private static final int SLOWEST = 3;
  private static final int BAD_RECORDS = 10;

  public PhaseSummary {
    slowest = List.copyOf(slowest);
    badRecords = List.copyOf(badRecords);
  }

  /** Summarizes the current state of a phase. */
  public static PhaseSummary of(String jobId, Phase phase, PhaseRecord record) {
    return new PhaseSummary(record.tasks(), record.done().size(), record.retries(), record.backups(), record.counters(),
        slowest(jobId, phase, record), badRecords(jobId, phase, record));
  }

  /** The median duration of the finished tasks; 0 if there are none. */
  public static long medianMillis(PhaseRecord record) {
    List<Long> sorted = record.done().values().stream().map(DoneTask::millis).sorted().toList();
    return sorted.isEmpty() ? 0 : sorted.get(sorted.size() / 2);
  }

  private static List<SlowTask> slowest(String jobId, Phase phase, PhaseRecord record) {
    long median = medianMillis(record);
    Comparator<Map.Entry<Integer, DoneTask>> byTime = Comparator.comparingLong(task -> -task.getValue().millis());
    return record.done().entrySet().stream().sorted(byTime).limit(SLOWEST)
        .map(task -> new SlowTask(new TaskId(jobId, phase, task.getKey()).toString(), task.getValue().site().node(),
            task.getValue().millis(), median))
        .toList();
  }

  private static List<BadRecord> badRecords(String jobId, Phase phase, PhaseRecord record) {
    return record.failures().entrySet().stream().flatMap(task -> task.getValue().badRecords().entrySet().stream()
        .map(bad -> new BadRecord(new TaskId(jobId, phase, task.getKey()).toString(), bad.getKey(), bad.getValue())))
        .limit(BAD_RECORDS).toList();
  }

  PhaseSummary withAsciiDigits() {
    return new PhaseSummary(tasks, done, retries, backups, counters,
        slowest.stream().map(slow -> new SlowTask(asciiOf(slow.task()), slow.node(), slow.millis(), slow.medianMillis())).toList(),
        badRecords.stream().map(bad -> new BadRecord(asciiOf(bad.task()), bad.at(), bad.reason())).toList());
  }

  private static String asciiOf(String task) {
    StringBuilder ascii = new StringBuilder();
    task.codePoints().map(each -> Character.isDigit(each) ? '0' + Character.digit(each, 10) : each).forEach(ascii::appendCodePoint);
    return ascii.toString();
  }
}
