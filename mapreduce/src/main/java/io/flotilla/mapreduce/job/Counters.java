package io.flotilla.mapreduce.job;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Set;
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
  /** Files that matched a wildcard, but were left beside their output by Hadoop's committers. */
  public static final String IGNORED_FILES = "ignored.files";

  /** The limit for a job's {@link #ownBytes}. Each replica of {@code meta} keeps the counters in memory. */
  public static final int MAX_BYTES = 64 * 1024;

  private static final Set<String> BUILT_IN = Set.of(MAP_INPUT_RECORDS, MAP_INPUT_BYTES, MAP_OBJECT_BYTES, MAP_LOCAL_BYTES,
      MAP_OUTPUT_RECORDS, MAP_OUTPUT_BYTES, COMBINE_INPUT_RECORDS, COMBINE_OUTPUT_RECORDS, SPILLED_RECORDS, SPILLS, SHUFFLE_BYTES,
      REDUCE_MERGES, REDUCE_INPUT_GROUPS, REDUCE_INPUT_RECORDS, REDUCE_OUTPUT_RECORDS, REDUCE_OUTPUT_BYTES, SKIPPED_RECORDS,
      MALFORMED_RECORDS, IGNORED_FILES);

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

  /** The size of the job's own counters. */
  public long ownBytes() {
    return values.keySet().stream().filter(name -> !BUILT_IN.contains(name)).mapToLong(Counters::bytesOf).sum();
  }

  public Counters withoutOwn() {
    SortedMap<String, Long> builtIn = new TreeMap<>(values);
    builtIn.keySet().retainAll(BUILT_IN);
    return new Counters(builtIn);
  }

  public static long bytesOf(String name) {
    return name.getBytes(StandardCharsets.UTF_8).length + (long) Long.BYTES;
  }

  /** The reason of a failure. */
  public static String overLimit(long maxBytes) {
    return "the job's counters must have at most %d bytes together, and each counts as its name plus 8 bytes".formatted(maxBytes);
  }
}
