package io.flotilla.cli.transfer;

import io.flotilla.kv.Key;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Refuses a key that the input has twice, because only one of its values could be imported. */
final class Duplicates {
  /** What a map needs for a key, apart from the key's bytes. */
  private static final long OVERHEAD_BYTES = 160;

  private final long maxHeapBytes;
  private Optional<Key> previous = Optional.empty();
  private boolean isAscending = true;
  private long neededBytes;

  Duplicates(long maxHeapBytes) {
    this.maxHeapBytes = maxHeapBytes;
  }

  /** Call it with each key of the spool, in order. */
  void note(Key key) {
    isAscending &= previous.isEmpty() || previous.get().compareTo(key) < 0;
    previous = Optional.of(key);
    neededBytes += OVERHEAD_BYTES + key.utf8().length;
  }

  /** Sorted input needs no search. Otherwise each pass looks at as many of the keys as fit into the memory. */
  void requireNone(Spool spool) throws IOException {
    long passes = isAscending ? 0 : Math.ceilDiv(neededBytes, maxHeapBytes);
    for (long pass = 0; pass < passes; pass++) {
      long remainder = pass;
      requireNone(spool, key -> Math.floorMod(key.hashCode(), passes) == remainder);
    }
  }

  private static void requireNone(Spool spool, Predicate<Key> isInPass) throws IOException {
    Map<Key, String> places = new HashMap<>();
    for (Spool.Cursor entries = spool.read(); entries.hasNext();) {
      Entry entry = entries.next();
      String earlier = isInPass.test(entry.key()) ? places.put(entry.key(), entry.place()) : null;
      if (earlier != null) {
        throw entry.refused("the key %s is also at %s: must appear only once".formatted(entry.quotedKey(), earlier));
      }
    }
  }
}
