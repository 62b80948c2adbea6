package io.flotilla.etcd.store;

import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A cache of each key's first row in the index, which may be a deletion. Without it, each cold key would cost a seek on disk.
 * RocksDB's filters cannot prevent that, because a row's key ends with its position.
 *
 * <p>It <em>covers</em> the keys below a bound, and has each of those that the index has. The bound rises as it learns
 * keys, and falls if memory is short. It is not stored, so replicas differ in how much they cover.
 */
final class NewestVersions {
  /** Larger blocks take less memory, but a lookup reads half of one. */
  static final int USUAL_BLOCK_BYTES = 2048;
  private static final byte[] LOWEST_KEY = {};

  private final int blockBytes;
  /** By their lowest keys. Each has the keys up to the next one. The first begins at the lowest key, unless nothing is covered. */
  private final NavigableMap<byte[], VersionBlock> blocks = new TreeMap<>(Arrays::compareUnsigned);
  /** Empty if all keys are covered. */
  private Optional<byte[]> firstUnknown = Optional.of(LOWEST_KEY);
  private long sizeBytes;
  /** The latest search. The key is null if blocks have come or gone since. */
  private byte[] latestKey;
  private VersionBlock latestBlock;

  /** Takes the keys of a scan. */
  interface Visitor extends Predicate<Entry> {
    /** Offers several entries by the number of their keys that exist. If the visitor refuses, it gets them one by one. */
    default boolean takesCount(int keys) {
      return false;
    }
  }

  NewestVersions(int blockBytes) {
    this.blockBytes = blockBytes;
  }

  // Reading

  boolean covers(byte[] key) {
    return firstUnknown.isEmpty() || Arrays.compareUnsigned(key, firstUnknown.get()) < 0;
  }

  /** The part of the span that is not covered, unless that is empty. */
  Optional<KeySpan> unknownOf(KeySpan keys) {
    return firstUnknown.map(first -> covers(keys.start()) ? keys.from(first) : keys).filter(rest -> !rest.isEmpty());
  }

  /** The key must be covered. */
  Entry find(byte[] key) {
    VersionBlock.Cursor cursor = blockOf(key).seek(key);
    return cursor.isAt(key) ? cursor.entry() : Entry.absent(key);
  }

  /**
   * Offers the newest version of each covered key of the span. Only versions before the position are offered as counts.
   *
   * @return the key that the visitor has refused. Empty if it has taken all
   */
  Optional<byte[]> visit(KeySpan keys, Position at, Visitor visitor) {
    if (!covers(keys.start())) {
      return Optional.empty();
    }
    VersionBlock first = blockOf(keys.start());
    VersionBlock last = keys.hasEnd() ? blockOf(keys.end()) : blocks.lastEntry().getValue();
    for (VersionBlock block : blocks.subMap(first.lowest, true, last.lowest, true).values()) {
      boolean isInside = !block.equals(first) && !block.equals(last);
      if (isInside && block.isBefore(at) && visitor.takesCount(block.existingKeys())) {
        continue;
      }
      for (VersionBlock.Cursor cursor = block.seek(block.equals(first) ? keys.start() : block.lowest); !cursor.isAtEnd(); cursor.next()) {
        Entry entry = cursor.entry();
        if (!isInside && !keys.contains(entry.key())) {
          return Optional.empty();
        }
        if (!visitor.test(entry)) {
          return Optional.of(entry.key());
        }
      }
    }
    return Optional.empty();
  }

  @SuppressWarnings("ReferenceEquality") // A write stores the very key that it has looked up, and need not search twice.
  private VersionBlock blockOf(byte[] key) {
    if (key != latestKey) {
      latestKey = key;
      latestBlock = blocks.floorEntry(key).getValue();
    }
    return latestBlock;
  }

  // Changes of the index

  void onStored(Entry entry) {
    if (covers(entry.key())) {
      VersionBlock block = blockOf(entry.key());
      sizeBytes -= block.sizeBytes();
      block.put(entry);
      if (block.packedBytes() > blockBytes && block.entries() > 1) {
        add(block.split());
      }
      sizeBytes += block.sizeBytes();
    }
  }

  /** The sweep removes a key's newest row only as its last one. */
  void onRemoved(Entry entry) {
    if (covers(entry.key())) {
      VersionBlock block = blockOf(entry.key());
      sizeBytes -= block.sizeBytes();
      block.remove(entry.key(), entry.position());
      sizeBytes += block.sizeBytes();
      if (block.entries() == 0 && block.lowest.length > 0) {
        drop(block);
      }
    }
  }

  private void add(VersionBlock block) {
    blocks.put(block.lowest, block);
    sizeBytes += block.sizeBytes();
    latestKey = null;
  }

  private void drop(VersionBlock block) {
    blocks.remove(block.lowest);
    sizeBytes -= block.sizeBytes();
    latestKey = null;
  }

  // The bound

  long sizeBytes() {
    return sizeBytes;
  }

  /** The keys to {@link #learn} next, if there is room for the first one. */
  Optional<KeySpan> wanted(long roomBytes) {
    return firstUnknown.filter(key -> hasRoomFor(key, roomBytes)).map(KeySpan.ALL::from);
  }

  /** An eighth stays free for writes. Otherwise the same keys would be dropped and learned again and again. */
  boolean hasRoomFor(byte[] key, long roomBytes) {
    return sizeBytes + VersionBlock.sizeFor(key) <= roomBytes - roomBytes / 8;
  }

  /** Adds the index's next key. Only {@link #coverUpTo} makes it visible. */
  void learn(Entry entry) {
    beginUnlessBegun();
    VersionBlock block = blocks.lastEntry().getValue();
    if (block.packedBytes() >= blockBytes * 7 / 8) {
      block = new VersionBlock(entry.key());
      add(block);
    }
    sizeBytes -= block.sizeBytes();
    block.append(entry);
    sizeBytes += block.sizeBytes();
  }

  /** All keys of the index before {@code next} have been learned. */
  void coverUpTo(Optional<byte[]> next) {
    beginUnlessBegun();
    firstUnknown = next;
  }

  private void beginUnlessBegun() {
    if (blocks.isEmpty()) {
      add(new VersionBlock(LOWEST_KEY));
    }
  }

  /** Drops the highest keys until the rest fits. */
  void shrinkTo(long roomBytes) {
    while (sizeBytes > roomBytes) {
      VersionBlock last = blocks.lastEntry().getValue();
      drop(last);
      firstUnknown = Optional.of(last.lowest);
    }
  }
}
