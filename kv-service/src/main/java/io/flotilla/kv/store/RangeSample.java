package io.flotilla.kv.store;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.RangeSize;
import io.flotilla.persistence.RecordDatabase;
import io.flotilla.raft.machine.layers.Span;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Some keys of a range in key order, each of which stands for a part of the range. The sample gives the range's size, and where to divide it. */
record RangeSample(List<Part> parts) {
  /** Larger ranges are estimated, because visiting all their keys would delay other requests. */
  private static final int MAX_COUNTED_KEYS = 5_000;
  /** The planner measures each shard in each round, so little is read from the disk. */
  private static final long MAX_READ_BYTES = 1 << 20;

  /** Adjacent keys, from {@code first} on. Their weight is their size in bytes, or their number of operations. */
  record Part(byte[] first, long keys, long weight) {}

  /** A sample of the records, weighted by their sizes. The records of a large range on disk count as compressed. */
  static RangeSample of(TreeStore store, KeyRange range) {
    Span span = Spans.covering(range);
    RangeSample estimate = estimate(store, span);
    long maxBytes = store.isOnDisk() ? MAX_READ_BYTES : Long.MAX_VALUE;
    boolean isSmall = estimate.keys() <= MAX_COUNTED_KEYS && estimate.weight() <= maxBytes;
    // A range within one file has only one part, which shows no place to divide it.
    return isSmall || estimate.parts.size() < 2 ? count(store, span, maxBytes) : estimate;
  }

  private static RangeSample estimate(TreeStore store, Span span) {
    SortedMap<byte[], Part> byFirst = new TreeMap<>(Arrays::compareUnsigned);
    for (RecordDatabase.Part part : store.estimate(span)) {
      // A cleared span ends one byte after a key, and a part may begin there.
      byte[] first = part.first().length > KvLimits.MAX_KEY_BYTES ? Arrays.copyOf(part.first(), KvLimits.MAX_KEY_BYTES) : part.first();
      byFirst.merge(first, new Part(first, part.keys(), part.sizeBytes()),
          (one, other) -> new Part(first, one.keys + other.keys, one.weight + other.weight));
    }
    return new RangeSample(List.copyOf(byFirst.values()));
  }

  /** Reads the first records, and estimates those that remain. */
  private static RangeSample count(TreeStore store, Span span, long maxBytes) {
    List<Part> parts = new ArrayList<>();
    long[] bytes = {0};
    store.scan(span, (key, record) -> {
      if (bytes[0] > maxBytes) {
        parts.addAll(estimate(store, span.from(key)).parts);
        return false;
      }
      bytes[0] += TreeStore.sizeOf(key, record);
      return parts.add(new Part(key, 1, (long) key.length + record.value().length));
    });
    return new RangeSample(parts);
  }

  long keys() {
    return parts.stream().mapToLong(Part::keys).sum();
  }

  long weight() {
    return parts.stream().mapToLong(Part::weight).sum();
  }

  RangeSize size() {
    return new RangeSize(keys(), weight(), parts.size() < 2 ? Optional.empty() : Optional.of(new Key(parts.get(parts.size() / 2).first())));
  }

  /**
   * The start of a new shard that divides the weight most evenly.
   *
   * @param leastShare the lighter half must have more than this share of the weight
   */
  Optional<String> splitPoint(double leastShare) {
    long total = weight();
    double best = leastShare * total;
    Optional<String> point = Optional.empty();
    long left = 0;
    for (int i = 1; i < parts.size(); i++) {
      left += parts.get(i - 1).weight();
      double lighter = (double) Math.min(left, total - left);
      Optional<String> between = lighter > best ? ShardMap.startBetween(parts.get(i - 1).first(), parts.get(i).first()) : Optional.empty();
      if (between.isPresent()) {
        best = lighter;
        point = between;
      }
    }
    return point;
  }
}
