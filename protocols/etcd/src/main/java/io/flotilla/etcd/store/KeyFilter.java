package io.flotilla.etcd.store;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A Bloom filter of the index's keys, so that creating a key needs no seek on disk. RocksDB's filters cannot do that,
 * because a row's key ends with its position. This one is not stored. It learns the keys in ascending order, a few at a
 * time, and says nothing about those that it has not reached.
 */
final class KeyFilter {
  /** Takes 1 MiB. */
  static final int USUAL_CAPACITY = 1 << 20;
  private static final int BITS_PER_KEY = 8;
  private static final int PROBES = 3;
  private static final long MIXER = 0x9E3779B97F4A7C15L;

  private final int capacity;
  private BitSet bits = new BitSet();
  private int count;
  /** The filter has all keys below this one. Empty once it has all. */
  private Optional<byte[]> firstUnknown = Optional.of(new byte[0]);

  KeyFilter(int capacity) {
    this.capacity = capacity;
  }

  boolean isSurelyAbsent(byte[] key) {
    return covers(key) && !has(hashOf(key));
  }

  /** Must be called for each key that enters the index. Swept keys stay in the filter, so a full one begins again. */
  void onStored(byte[] key) {
    if (covers(key)) {
      add(key);
    }
    if (count >= capacity) {
      bits.clear();
      count = 0;
      firstUnknown = Optional.of(new byte[0]);
    }
  }

  /** The keys that the filter should learn next. It keeps half of its room for new keys. Otherwise it would soon begin again. */
  Optional<KeySpan> wanted() {
    return count < capacity / 2 ? firstUnknown.map(KeySpan.ALL::from) : Optional.empty();
  }

  /** Takes all {@link #wanted} keys of the index before {@code next}. */
  void learn(List<byte[]> keys, Optional<byte[]> next) {
    if (count == 0) {
      bits = new BitSet(capacity * BITS_PER_KEY);
    }
    keys.forEach(this::add);
    firstUnknown = next;
  }

  private boolean covers(byte[] key) {
    return firstUnknown.isEmpty() || Arrays.compareUnsigned(key, firstUnknown.get()) < 0;
  }

  private void add(byte[] key) {
    long hash = hashOf(key);
    count += has(hash) ? 0 : 1;
    for (int probe = 0; probe < PROBES; probe++) {
      bits.set(bitOf(hash, probe));
    }
  }

  private boolean has(long hash) {
    for (int probe = 0; probe < PROBES; probe++) {
      if (!bits.get(bitOf(hash, probe))) {
        return false;
      }
    }
    return true;
  }

  private int bitOf(long hash, int probe) {
    return Math.floorMod((hash >>> Integer.SIZE) + probe * hash, capacity * BITS_PER_KEY);
  }

  private static long hashOf(byte[] key) {
    CRC32C checksum = new CRC32C();
    checksum.update(key);
    return checksum.getValue() * MIXER;
  }
}
