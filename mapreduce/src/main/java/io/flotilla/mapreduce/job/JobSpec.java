package io.flotilla.mapreduce.job;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A job as submitted.
 *
 * @param job name of a built-in job, or of a class in {@code jar}
 * @param input globs of absolute paths that are the same on all nodes, {@code kv:PREFIX} for records of the store, an
 *     {@link ObjectPlace} or a {@link TablePlace}
 * @param output absolute path of a folder that does not exist yet, {@code kv:PREFIX}, an {@link ObjectPlace} or a {@link TablePlace}
 * @param reducers number of reduce tasks, and thus of output parts. 0: the cluster's default
 * @param params parameters of the job, such as {@code pattern} for {@code grep}, and its {@link JobOptions}
 * @param jar absolute path or {@link ObjectPlace}; empty for a built-in job
 */
public record JobSpec(String job, List<String> input, String output, int reducers, SortedMap<String, String> params,
    Optional<String> jar) {
  /** Begins inputs and outputs that are records of the store. */
  public static final String STORE = "kv:";
  /** Begins inputs and outputs that are in a table. */
  public static final String TABLE = "table:";
  /** Begins inputs, outputs and jars that are in the file store. */
  public static final String OBJECTS = "s3://";
  /** The names of output files have five digits. Also, each map task splits its output into this many partitions. */
  public static final int MAX_REDUCERS = 10_000;

  private static final int BRIEF_ELEMENTS = 10;
  private static final int BRIEF_LENGTH = 200;

  public JobSpec {
    input = List.copyOf(input);
    params = Collections.unmodifiableSortedMap(new TreeMap<>(params));
  }

  /** Whether an input or output names files, and not keys, a table or objects. */
  public static boolean isPath(String inputOrOutput) {
    return !inputOrOutput.startsWith(STORE) && !inputOrOutput.startsWith(TABLE) && !inputOrOutput.startsWith(OBJECTS);
  }

  /** Whether the job brings its own code, which can read all files of a node. */
  public boolean runsUserCode() {
    return jar.isPresent() || options().isStreaming();
  }

  /** Whether the job runs code or names files, which it does with the rights of the node's account. */
  public boolean usesNodeAccount() {
    return runsUserCode() || !options().files().isEmpty() || isPath(output) || input.stream().anyMatch(JobSpec::isPath);
  }

  public JobOptions options() {
    return JobOptions.of(params);
  }

  /** Returns a copy with the name and the parameters that the user has given. */
  public JobSpec withoutOptions() {
    SortedMap<String, String> given = new TreeMap<>(params);
    given.keySet().removeIf(name -> name.startsWith(JobOptions.MARK));
    return new JobSpec(job.equals(JobOptions.STORED_STREAM) ? JobOptions.STREAM : job, input, output, reducers, given, jar);
  }

  /** Approximate size in memory and in the log. */
  public long sizeBytes() {
    return job.length() + output.length() + input.stream().mapToLong(String::length).sum()
        + params.entrySet().stream().mapToLong(param -> param.getKey().length() + param.getValue().length()).sum();
  }

  /** Returns a copy in which long texts and lists are cut and end with an ellipsis. */
  public JobSpec inBrief() {
    List<String> inputs = new ArrayList<>(input.stream().limit(BRIEF_ELEMENTS).map(JobSpec::brief).toList());
    if (input.size() > BRIEF_ELEMENTS) {
      inputs.add(Texts.ELLIPSIS);
    }
    SortedMap<String, String> first = new TreeMap<>();
    params.entrySet().stream().limit(BRIEF_ELEMENTS).forEach(param -> first.put(brief(param.getKey()), brief(param.getValue())));
    return new JobSpec(brief(job), inputs, brief(output), reducers, first, jar.map(JobSpec::brief));
  }

  private static String brief(String text) {
    return Texts.cut(text, BRIEF_LENGTH);
  }
}
