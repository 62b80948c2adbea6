package io.flotilla.mapreduce.job;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * How one job runs. The stored format of a {@link JobSpec} is fixed, so the options travel among its parameters, under names
 * that users cannot give.
 *
 * @param mapper a shell command, like the reducer and the combiner. Present for a streaming job
 * @param files absolute paths or {@link ObjectPlace}s. Each task gets a copy
 * @param badRecordAttempts failures on one record after which it is skipped. Empty or 0: never
 * @param encoding of the input that has no byte order mark. Empty: UTF-8
 */
public record JobOptions(Optional<String> mapper, Optional<String> reducer, Optional<String> combiner, List<String> files,
    Optional<Duration> taskTimeout, Optional<Integer> badRecordAttempts, Optional<String> encoding, boolean isMapOnly) {
  /** Older nodes would ignore an encoding. */
  public static final int ENCODING_LEVEL = 8;
  /** The name of each streaming job. */
  public static final String STREAM = "stream";
  /** Its name in a {@link JobSpec}. Older nodes refuse a blank name, so no user can bring in a command through one of them. */
  public static final String STORED_STREAM = "";
  /** Begins the name of each option, and separates the files. */
  public static final String MARK = "\0";
  public static final int MAX_FILE_BYTES = 64 << 20;
  public static final int MAX_TIMEOUT_SECONDS = 86_400;
  public static final int MAX_ATTEMPTS = 1_000;
  /** A job with the cluster's settings. */
  public static final JobOptions NONE = of(Map.of());

  /** As in Hadoop. A script buffers its input and output, so it shows its progress less often than Java code. */
  private static final Duration SCRIPT_TIMEOUT = Duration.ofMinutes(10);

  public JobOptions {
    files = List.copyOf(files);
  }

  static JobOptions of(Map<String, String> params) {
    Function<String, Optional<String>> option = name -> Optional.ofNullable(params.get(MARK + name));
    return new JobOptions(option.apply("mapper"), option.apply("reducer"), option.apply("combiner"),
        option.apply("files").map(all -> List.of(all.split(MARK, -1))).orElse(List.of()),
        option.apply("task-timeout").flatMap(JobOptions::numberOf).map(Duration::ofSeconds),
        option.apply("bad-record-attempts").flatMap(JobOptions::numberOf), option.apply("encoding"), option.apply("map-only").isPresent());
  }

  /** Never throws, because an older node accepts any parameter. */
  private static Optional<Integer> numberOf(String text) {
    return text.matches("[0-9]{1,9}") ? Optional.of(Integer.parseInt(text)) : Optional.empty();
  }

  /** Returns the parameters for a {@link JobSpec}. */
  public SortedMap<String, String> addedTo(Map<String, String> params) {
    SortedMap<String, String> all = new TreeMap<>(params);
    mapper.ifPresent(command -> all.put(MARK + "mapper", command));
    reducer.ifPresent(command -> all.put(MARK + "reducer", command));
    combiner.ifPresent(command -> all.put(MARK + "combiner", command));
    taskTimeout.ifPresent(timeout -> all.put(MARK + "task-timeout", Long.toString(timeout.toSeconds())));
    badRecordAttempts.ifPresent(attempts -> all.put(MARK + "bad-record-attempts", attempts.toString()));
    encoding.ifPresent(name -> all.put(MARK + "encoding", name));
    if (!files.isEmpty()) {
      all.put(MARK + "files", String.join(MARK, files));
    }
    if (isMapOnly) {
      all.put(MARK + "map-only", "");
    }
    return all;
  }

  /** Why a cluster at this level cannot run the job. */
  public Optional<String> obstacleAt(int level) {
    return encoding.isPresent() && level < ENCODING_LEVEL
        ? Optional.of("an encoding needs level " + ENCODING_LEVEL + "; run: flotilla upgrade finish") : Optional.empty();
  }

  public boolean isStreaming() {
    return mapper.isPresent();
  }

  public Duration taskTimeoutOr(Duration setting) {
    return taskTimeout.orElse(isStreaming() && setting.compareTo(SCRIPT_TIMEOUT) < 0 ? SCRIPT_TIMEOUT : setting);
  }

  /** A script reads ahead, so the record on which it fails is unknown. */
  public int attemptsBeforeSkip() {
    return isStreaming() ? 0 : badRecordAttempts.orElse(0);
  }

  /** The name of a file's copy. */
  public static String nameOf(String file) {
    return file.substring(file.lastIndexOf('/') + 1);
  }
}
