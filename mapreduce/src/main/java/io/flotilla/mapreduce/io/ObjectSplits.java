package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.objects.JobObjects;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Divides objects among map tasks. {@link FileSplits} chooses the size, but a split combines only bytes on the same nodes. */
final class ObjectSplits {
  /** Otherwise an object that many nodes have appended to would get a range for each record. */
  private static final int MAX_STRETCHES_PER_SPLIT = 32;

  private final List<Stretch> whole = new ArrayList<>();
  private final List<Stretch> toCut = new ArrayList<>();
  private final MapReduceSettings settings;
  private final int slots;

  /** Refuses an object that is not text, if the job reads lines. */
  ObjectSplits(List<JobObjects.Layout> layouts, boolean cutsFiles, MapReduceSettings settings, int slots) throws JobRefusedException {
    this.settings = settings;
    this.slots = slots;
    for (JobObjects.Layout layout : layouts) {
      boolean canBeCut = cutsFiles && TextStream.canBeCut(layout.object().place().toString(), layout.head());
      (canBeCut ? toCut : whole).add(new Stretch(layout.object(), canBeCut, 0, layout.extents()));
    }
    PlanLimits.checkSize(toCut, settings);
  }

  List<InputSplit> byNodes() {
    long cutBytes = FileSplits.cutBytes(toCut, settings.minSplitBytes(), settings.maxSplitBytes(), slots);
    Stream<Stretch> stretches = toCut.stream().flatMap(object -> object.cutBetweenChains(cutBytes / MAX_STRETCHES_PER_SPLIT).stream());
    return Stream.concat(pack(whole.stream(), FileSplits.wholeBytes(whole, slots), false), pack(stretches, cutBytes, true)).toList();
  }

  /** The splits that equal files would get. A sample of these keeps the parts of a sorted output independent of the chains. */
  List<InputSplit> asFiles() {
    return FileSplits.of(whole, toCut, settings, slots);
  }

  private static Stream<InputSplit> pack(Stream<Stretch> stretches, long maxBytes, boolean cut) {
    return stretches.collect(Collectors.groupingBy(Stretch::mainNodes, LinkedHashMap::new, Collectors.toList())).values().stream()
        .flatMap(onSameNodes -> FileSplits.evenly(onSameNodes, maxBytes, cut).stream());
  }
}
