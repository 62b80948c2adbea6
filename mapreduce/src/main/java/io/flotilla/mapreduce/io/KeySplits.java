package io.flotilla.mapreduce.io;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.Key;
import io.flotilla.kv.KeySizes;
import io.flotilla.kv.KeySizes.Part;
import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.InputSplit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Divides the keys with a prefix into ranges of similar size. Each range is in one shard, unless shards move later. */
final class KeySplits {
  /** Smaller ranges would not be worth a task, even if there are free slots. */
  private static final long SMALLEST_BYTES = 64 * 1024;

  private final KeySizes sizes;
  private final List<InputSplit> splits = new ArrayList<>();

  private KeySplits(KeySizes sizes) {
    this.sizes = sizes;
  }

  /** The ranges cover all keys with the prefix. The sizes are estimates, so they decide only where the cuts are. */
  static List<InputSplit> of(KeySizes sizes, String prefix, long minBytes, long maxBytes, int slots) throws IOException {
    List<Part> parts = measure(sizes, new KeyRange(prefix, RecordStore.afterPrefix(prefix)));
    long total = parts.stream().mapToLong(part -> part.size().sizeBytes()).sum();
    long forAllSlots = Math.max(SMALLEST_BYTES, total / slots);
    KeySplits result = new KeySplits(sizes);
    for (Part part : parts) {
      result.add(part, Math.min(forAllSlots, Math.clamp(total / (4L * slots), minBytes, maxBytes)));
    }
    return result.splits;
  }

  private static List<Part> measure(KeySizes sizes, KeyRange range) throws IOException {
    return RecordStore.get(sizes.measure(range));
  }

  /** Adds the part, or divides it into halves until each is small enough. */
  private void add(Part part, long goalBytes) throws IOException {
    Optional<String> middle = part.size().middle().map(Key::toString).filter(at -> isInside(part.range(), at));
    if (part.size().sizeBytes() > goalBytes * 3 / 2 && middle.isPresent()) {
      String at = middle.get();
      for (KeyRange half : List.of(new KeyRange(part.range().start(), at), new KeyRange(at, part.range().end()))) {
        for (Part smaller : measure(sizes, half)) {
          add(smaller, goalBytes);
        }
      }
    } else {
      splits.add(new InputSplit(List.of(new InputRange.KeyRange(part.range().start(), part.range().end()))));
    }
  }

  /** An estimated middle need not be a key, and its text may differ from its bytes. */
  private static boolean isInside(KeyRange range, String at) {
    return !at.equals(range.start()) && range.contains(at.getBytes(StandardCharsets.UTF_8));
  }
}
