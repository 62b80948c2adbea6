package io.flotilla.kv.store;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.kv.Key;
import io.flotilla.kv.RangeSize;
import io.flotilla.raft.machine.CopyOnWriteTree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Some keys of a range in key order, each of which stands for a part of the range. The sample gives the range's size, and where to divide it. */
record RangeSample(List<Part> parts) {
  /** Larger ranges are estimated, because visiting all their keys would delay other requests. */
  private static final int MAX_COUNTED_KEYS = 5_000;

  /** Adjacent keys, from {@code first} on. Their weight is their size in bytes, or their number of operations. */
  record Part(byte[] first, int keys, long weight) {}

  /** A sample of the records, weighted by their sizes. */
  static RangeSample of(TreeStore store, KeyRange range) {
    List<Part> parts = new ArrayList<>();
    byte[] start = Ranges.utf8(range.start());
    byte[] end = Ranges.utf8(range.end());
    CopyOnWriteTree.Sampler<Versioned> collect = (key, record, count) -> (end.length == 0 || Arrays.compareUnsigned(key, end) < 0)
        && parts.add(new Part(key, count, count * ((long) key.length + record.value().length)));
    store.sample(start, collect);
    if (new RangeSample(parts).keys() <= MAX_COUNTED_KEYS) {
      parts.clear();
      store.scan(start, (key, record) -> collect.visit(key, record, 1));
    }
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
