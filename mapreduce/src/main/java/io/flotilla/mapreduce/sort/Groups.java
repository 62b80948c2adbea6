package io.flotilla.mapreduce.sort;

import io.flotilla.mapreduce.api.Codec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Optional;

/** Groups consecutive records whose keys compare as equal. Each group has a key, and values that can be read once. */
public final class Groups<K, V> {
  private final RecordCursor cursor;
  private final KeyBytes order;
  private final Codec<K> keys;
  private final Codec<V> values;
  private final Runnable beat;
  private final Values iterator = new Values();
  private byte[] key = new byte[64];
  private int keyLength;
  private long records;
  /** Kept, because the code that reads the values may catch it. */
  private Optional<IOException> failure = Optional.empty();
  /** Whether the cursor is at a record that has not been returned yet, and whether this record belongs to the current group. */
  private boolean pending;
  private boolean ofThisGroup;

  /** {@code beat} runs for each record. */
  public Groups(RecordCursor cursor, KeyBytes order, Codec<K> keys, Codec<V> values, Runnable beat) throws IOException {
    this.beat = beat;
    this.cursor = cursor;
    this.order = order;
    this.keys = keys;
    this.values = values;
    this.pending = cursor.next();
  }

  /** Moves to the next key, and skips unread values of the current one. Returns false if there is none. */
  public boolean next() throws IOException {
    throwIfFailed();
    skipValues();
    iterator.given = false;
    if (!pending) {
      return false;
    }
    keyLength = cursor.keyLength;
    if (key.length < keyLength) {
      key = new byte[Math.max(keyLength, key.length * 2)];
    }
    // Copy the key, because the cursor reuses its buffer while the values are read.
    System.arraycopy(cursor.array, cursor.keyFrom, key, 0, keyLength);
    ofThisGroup = true;
    return true;
  }

  /** Moves past the remaining values of the key, and returns their number. */
  public long skipValues() throws IOException {
    long before = records;
    while (ofThisGroup) {
      advance();
    }
    return records - before;
  }

  /** Throws if a value could not be read. */
  public void throwIfFailed() throws IOException {
    if (failure.isPresent()) {
      throw failure.get();
    }
  }

  /** Decodes the key. If different keys compare as equal, this is the first one of the group. */
  public K key() {
    return keys.decode(key, 0, keyLength);
  }

  public byte[] keyArray() {
    return key;
  }

  public int keyLength() {
    return keyLength;
  }

  public Iterator<V> values() {
    return iterator;
  }

  /** Number of records read so far. */
  public long records() {
    return records;
  }

  private void advance() throws IOException {
    beat.run();
    records++;
    pending = cursor.next();
    ofThisGroup = pending
        && order.compare(key, 0, keyLength, cursor.array, cursor.keyFrom, cursor.keyLength) == 0;
  }

  /** Decodes a value when it is requested. The cursor advances only at the next request, because the value may still refer to its buffer. */
  private final class Values implements Iterator<V> {
    private boolean given;

    @Override
    public boolean hasNext() {
      if (given) {
        given = false;
        try {
          advance();
        } catch (IOException e) {
          failure = Optional.of(e);
          throw new UncheckedIOException(e);
        }
      }
      return ofThisGroup;
    }

    @Override
    public V next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      given = true;
      return values.decode(cursor.array, cursor.valueFrom(), cursor.valueLength);
    }
  }
}
