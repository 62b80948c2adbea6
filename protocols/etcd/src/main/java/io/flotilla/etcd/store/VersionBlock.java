package io.flotilla.etcd.store;

import io.flotilla.codec.ByteWriter;
import java.util.Arrays;

/**
 * The versions of some adjacent keys, packed into one array. Objects would take six times the memory.
 *
 * <p>No key is below {@link #lowest}. An entry has only the bytes after those that its key shares with that bound. So
 * each entry can be read and replaced without its neighbours. Its numbers have seven bits in each byte:
 *
 * <pre>
 * SHARED  SUFFIX-LENGTH  NUMBERS-LENGTH  SUFFIX  REVISION  CHANGE  VERSION  [AGE  LEASE  VALUE-LENGTH]
 * </pre>
 */
final class VersionBlock {
  /** This object, the headers of its arrays, and its entry in a map. */
  private static final int OVERHEAD_BYTES = 128;
  private static final int MAX_NUMBERS_BYTES = 64;
  /** The array has up to an eighth more than it needs, so that most writes allocate nothing. */
  private static final int SLACK_SHARE = 8;

  final byte[] lowest;
  private byte[] bytes = {};
  private int length;
  private int entries;
  private int existingKeys;
  private long newestRevision;

  VersionBlock(byte[] lowest) {
    this.lowest = lowest;
  }

  /** At least the memory of a block that has only this key. */
  static long sizeFor(byte[] key) {
    return OVERHEAD_BYTES + 2L * (key.length + MAX_NUMBERS_BYTES);
  }

  long sizeBytes() {
    return (long) OVERHEAD_BYTES + lowest.length + bytes.length;
  }

  int packedBytes() {
    return length;
  }

  int entries() {
    return entries;
  }

  /** The entries without the deletions. */
  int existingKeys() {
    return existingKeys;
  }

  /** Whether each entry is certain to be before the position. */
  boolean isBefore(Position at) {
    return newestRevision < at.revision();
  }

  /** Begins at the first entry that is not below the key. The block must not change while the cursor is in use. */
  Cursor seek(byte[] key) {
    Cursor cursor = new Cursor();
    int shared = sharedBytesOf(key);
    while (!cursor.isAtEnd() && cursor.compareWith(key, shared) < 0) {
      cursor.next();
    }
    return cursor;
  }

  /** Adds the entry, or replaces that of its key. */
  void put(Entry entry) {
    Cursor place = seek(entry.key());
    if (place.isAt(entry.key())) {
      uncount(place.entry());
      write(entry, place.start, place.end);
    } else {
      write(entry, place.start, place.start);
    }
  }

  /** Its key must be above all others. */
  void append(Entry entry) {
    write(entry, length, length);
  }

  private void write(Entry entry, int start, int end) {
    entries++;
    existingKeys += entry.exists() ? 1 : 0;
    newestRevision = Math.max(newestRevision, entry.modRevision());
    replace(start, end, pack(entry));
  }

  private void uncount(Entry entry) {
    entries--;
    existingKeys -= entry.exists() ? 1 : 0;
  }

  /** Removes the key's entry if it has this position. */
  void remove(byte[] key, Position position) {
    Cursor place = seek(key);
    if (place.isAt(key) && place.entry().position().equals(position)) {
      uncount(place.entry());
      replace(place.start, place.end, Entry.NO_VALUE);
    }
  }

  /** Moves the upper half of the entries to a new block. There must be at least two. */
  VersionBlock split() {
    Cursor cursor = new Cursor();
    for (int kept = entries / 2; kept > 0; kept--) {
      cursor.next();
    }
    int middle = cursor.start;
    VersionBlock upper = new VersionBlock(cursor.entry().key());
    for (; !cursor.isAtEnd(); cursor.next()) {
      upper.append(cursor.entry());
    }
    entries -= upper.entries;
    existingKeys -= upper.existingKeys;
    replace(middle, length, Entry.NO_VALUE);
    return upper;
  }

  private void replace(int start, int end, byte[] packed) {
    int newLength = length - (end - start) + packed.length;
    byte[] target = bytes;
    if (newLength > bytes.length || newLength < bytes.length * 3 / 4) {
      target = new byte[newLength + newLength / SLACK_SHARE];
      System.arraycopy(bytes, 0, target, 0, start);
    }
    System.arraycopy(bytes, end, target, start + packed.length, length - end);
    System.arraycopy(packed, 0, target, start, packed.length);
    bytes = target;
    length = newLength;
  }

  private byte[] pack(Entry entry) {
    Version version = entry.version();
    ByteWriter numbers = new ByteWriter(MAX_NUMBERS_BYTES)
        .writeVarLong(entry.modRevision()).writeVarLong(entry.position().number()).writeVarLong(version.number());
    if (version.exists()) {
      numbers.writeVarLong(entry.modRevision() - version.createRevision()).writeVarLong(version.lease()).writeVarLong(version.valueBytes());
    }
    int shared = sharedBytesOf(entry.key());
    int suffixBytes = entry.key().length - shared;
    byte[] head = new ByteWriter(MAX_NUMBERS_BYTES).writeVarLong(shared).writeVarLong(suffixBytes).writeVarLong(numbers.sizeBytes()).toByteArray();
    byte[] packed = Arrays.copyOf(head, head.length + suffixBytes + numbers.sizeBytes());
    System.arraycopy(entry.key(), shared, packed, head.length, suffixBytes);
    System.arraycopy(numbers.toByteArray(), 0, packed, head.length + suffixBytes, numbers.sizeBytes());
    return packed;
  }

  private int sharedBytesOf(byte[] key) {
    int mismatch = Arrays.mismatch(lowest, key);
    return mismatch < 0 ? key.length : mismatch;
  }

  /** One entry, or the end of the block. */
  final class Cursor {
    private int start;
    private int shared;
    private int suffixStart;
    private int numbersStart;
    private int end;
    private int reading;

    private Cursor() {
      next();
    }

    boolean isAtEnd() {
      return start == length;
    }

    boolean isAt(byte[] key) {
      return !isAtEnd() && compareWith(key, sharedBytesOf(key)) == 0;
    }

    void next() {
      start = end;
      if (!isAtEnd()) {
        reading = start;
        shared = (int) readNumber();
        int suffixBytes = (int) readNumber();
        int numbersBytes = (int) readNumber();
        suffixStart = reading;
        numbersStart = suffixStart + suffixBytes;
        end = numbersStart + numbersBytes;
      }
    }

    /** Neither key is below the bound. So the one that shares more with it is the lower one. */
    private int compareWith(byte[] key, int sharedByKey) {
      return shared == sharedByKey ? Arrays.compareUnsigned(bytes, suffixStart, numbersStart, key, shared, key.length) : sharedByKey - shared;
    }

    Entry entry() {
      byte[] key = Arrays.copyOf(lowest, shared + numbersStart - suffixStart);
      System.arraycopy(bytes, suffixStart, key, shared, numbersStart - suffixStart);
      reading = numbersStart;
      Position position = new Position(readNumber(), (int) readNumber());
      long number = readNumber();
      return new Entry(key, position,
          number == 0 ? Version.DELETED : new Version(position.revision() - readNumber(), number, readNumber(), (int) readNumber()));
    }

    private long readNumber() {
      long number = 0;
      for (int shift = 0; ; shift += 7) {
        byte next = bytes[reading++];
        number |= (next & 0x7FL) << shift;
        if (next >= 0) {
          return number;
        }
      }
    }
  }
}
