package io.flotilla.mapreduce.job;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** Named sums over the tasks of a job (§4.9 of the paper): built-in counters such as {@link #MAP_INPUT_RECORDS}, and the job's own. */
public record Counters(SortedMap<String, Long> values) {
  public static final Counters NONE = new Counters(Collections.emptySortedMap());

  public static final String MAP_INPUT_RECORDS = "map.input.records";
  public static final String MAP_INPUT_BYTES = "map.input.bytes";
  /** The stored size of the input that is in objects. */
  public static final String MAP_OBJECT_BYTES = "map.object.bytes";
  /** The part of {@link #MAP_OBJECT_BYTES} that was on the task's own node when the job was planned. */
  public static final String MAP_LOCAL_BYTES = "map.local.bytes";
  public static final String MAP_OUTPUT_RECORDS = "map.output.records";
  public static final String MAP_OUTPUT_BYTES = "map.output.bytes";
  public static final String COMBINE_INPUT_RECORDS = "combine.input.records";
  public static final String COMBINE_OUTPUT_RECORDS = "combine.output.records";
  public static final String SPILLED_RECORDS = "spill.records";
  public static final String SPILLS = "spill.files";
  public static final String SHUFFLE_BYTES = "shuffle.bytes";
  /** How often reduce tasks merged segments on disk, because there were more than {@code flotilla.mapreduce.merge-factor}. */
  public static final String REDUCE_MERGES = "reduce.merges";
  public static final String REDUCE_INPUT_GROUPS = "reduce.input.groups";
  public static final String REDUCE_INPUT_RECORDS = "reduce.input.records";
  public static final String REDUCE_OUTPUT_RECORDS = "reduce.output.records";
  public static final String REDUCE_OUTPUT_BYTES = "reduce.output.bytes";
  /** Records that were skipped: bad records (§4.6), and records larger than {@code flotilla.mapreduce.max-record-size}. */
  public static final String SKIPPED_RECORDS = "skipped.records";
  /** Lines of the input that contain malformed UTF-8. */
  public static final String MALFORMED_RECORDS = "malformed.records";

  public Counters {
    values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
  }

  public Counters plus(Counters other) {
    SortedMap<String, Long> sums = new TreeMap<>(values);
    other.values.forEach((name, value) -> sums.merge(name, value, Long::sum));
    return new Counters(sums);
  }

  /** Returns 0 if nothing was counted under that name. */
  public long get(String name) {
    return values.getOrDefault(name, 0L);
  }
}
