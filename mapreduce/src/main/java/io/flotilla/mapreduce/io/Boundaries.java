package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.JobProbe;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;

/** Chooses the first key of each partition for a total order. Uses quantiles of a key sample that is taken from places all over the input. */
final class Boundaries {
  private static final int PLACES = 128;
  private static final int RECORDS_PER_PLACE = 100;
  private static final long PLACE_BYTES = 256 * 1024;
  /** Each map task gets all boundaries. The start of a key is a valid boundary too. */
  private static final int ALL_BOUNDARIES_BYTES = 512 * 1024;

  private Boundaries() {}

  static List<byte[]> of(JobProbe probe, JobSpec spec, List<InputSplit> splits, int reducers) throws JobRefusedException {
    if (reducers <= 1) {
      return List.of();
    }
    List<byte[]> keys = new ArrayList<>(probe.sampleKeys(spec, places(splits), RECORDS_PER_PLACE));
    keys.sort(Arrays::compareUnsigned);
    List<byte[]> boundaries = new ArrayList<>();
    for (int partition = 1; partition < reducers; partition++) {
      byte[] key = keys.isEmpty() ? new byte[0] : keys.get((int) ((long) keys.size() * partition / reducers));
      boundaries.add(Arrays.copyOf(key, Math.min(key.length, ALL_BOUNDARIES_BYTES / reducers)));
    }
    return List.copyOf(boundaries);
  }

  /** Returns short ranges for the sample, spread evenly over the input. A long range contributes several. */
  private static List<InputRange> places(List<InputSplit> splits) {
    List<InputRange> ranges = splits.stream().flatMap(split -> split.ranges().stream()).toList();
    int perRange = Math.max(1, PLACES / ranges.size());
    int step = Math.max(1, ranges.size() / PLACES);
    List<InputRange> places = new ArrayList<>();
    for (int i = 0; i < ranges.size(); i += step) {
      switch (ranges.get(i)) {
        case InputRange.FileRange(var path, var firstByte, var lengthBytes) ->
            places.addAll(spread(firstByte, lengthBytes, perRange, (from, length) -> new InputRange.FileRange(path, from, length)));
        case InputRange.ObjectRange(var object, var canBeCut, var firstByte, var lengthBytes, _) ->
            places.addAll(spread(firstByte, lengthBytes, perRange,
                (from, length) -> new InputRange.ObjectRange(object, canBeCut, from, length, Collections.emptySortedMap())));
        case InputRange.KeyRange _, InputRange.TableRange _, InputRange.IgnoredFiles _ -> places.add(ranges.get(i));
      }
    }
    return places;
  }

  private static List<InputRange> spread(long firstByte, long lengthBytes, int count, BiFunction<Long, Long, InputRange> rangeOf) {
    List<InputRange> places = new ArrayList<>();
    for (int place = 0; place < count; place++) {
      long from = firstByte + lengthBytes * place / count;
      long end = Math.min(firstByte + lengthBytes * (place + 1) / count, from + PLACE_BYTES);
      if (end > from) {
        places.add(rangeOf.apply(from, end - from));
      }
    }
    return places;
  }
}
