package io.flotilla.etcd.store;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * Encodes entries as etcd's messages {@code KeyValue} and {@code Event}. Unlike the general codec, it knows all sizes in
 * advance, and so copies each value only once.
 */
public final class KeyValues {
  private static final int KEY = 1;
  private static final int CREATE_REVISION = 2;
  private static final int MOD_REVISION = 3;
  private static final int VERSION = 4;
  private static final int VALUE = 5;
  private static final int LEASE = 6;

  private static final int EVENT_TYPE = 1;
  private static final int EVENT_KV = 2;
  private static final int EVENT_PREV_KV = 3;

  private static final int TYPE_BITS = 3;
  private static final int WITH_LENGTH = 2;

  private KeyValues() {}

  /** The entries as the values of a repeated field. */
  public static byte[] encode(int field, List<Entry> entries) {
    int bytes = 0;
    for (Entry entry : entries) {
      bytes += fieldBytes(field, bodyBytes(entry));
    }
    ByteBuffer out = ByteBuffer.allocate(bytes);
    for (Entry entry : entries) {
      putEntry(out, field, entry);
    }
    return out.array();
  }

  /** The changes as the values of a repeated field. */
  public static byte[] encodeEvents(int field, List<Change> changes) {
    int bytes = 0;
    for (Change change : changes) {
      bytes += fieldBytes(field, eventBytes(change));
    }
    ByteBuffer out = ByteBuffer.allocate(bytes);
    for (Change change : changes) {
      putHead(out, field, eventBytes(change));
      putNumber(out, EVENT_TYPE, typeOf(change));
      putEntry(out, EVENT_KV, change.entry());
      change.previous().ifPresent(previous -> putEntry(out, EVENT_PREV_KV, previous));
    }
    return out.array();
  }

  private static int typeOf(Change change) {
    return change.entry().exists() ? 0 : 1;
  }

  // Sizes. Protobuf leaves out a field that is 0 or empty.

  /** The size that {@link #encode} will give the entries, even if their values have not been read yet. */
  public static long sizeOf(int field, List<Entry> entries, boolean withValues) {
    long bytes = 0;
    for (Entry entry : entries) {
      bytes += fieldBytes(field, bodyBytes(entry, withValues ? entry.version().valueBytes() : 0));
    }
    return bytes;
  }

  private static int eventBytes(Change change) {
    int previousBytes = change.previous().isPresent() ? bodyBytes(change.previous().get()) : 0;
    return numberBytes(typeOf(change)) + fieldBytes(EVENT_KV, bodyBytes(change.entry())) + fieldBytes(EVENT_PREV_KV, previousBytes);
  }

  private static int bodyBytes(Entry entry) {
    return bodyBytes(entry, entry.value().length);
  }

  private static int bodyBytes(Entry entry, int valueBytes) {
    Version version = entry.version();
    return fieldBytes(KEY, entry.key().length) + numberBytes(version.createRevision()) + numberBytes(entry.modRevision())
        + numberBytes(version.number()) + fieldBytes(VALUE, valueBytes) + numberBytes(version.lease());
  }

  private static int fieldBytes(int field, int length) {
    return length == 0 ? 0 : varintBytes((long) field << TYPE_BITS) + varintBytes(length) + length;
  }

  private static int numberBytes(long number) {
    return number == 0 ? 0 : 1 + varintBytes(number);
  }

  private static int varintBytes(long number) {
    return 1 + (Long.SIZE - 1 - Long.numberOfLeadingZeros(number | 1)) / 7;
  }

  // Bytes

  private static void putEntry(ByteBuffer out, int field, Entry entry) {
    putHead(out, field, bodyBytes(entry));
    putHead(out, KEY, entry.key().length);
    out.put(entry.key());
    putNumber(out, CREATE_REVISION, entry.version().createRevision());
    putNumber(out, MOD_REVISION, entry.modRevision());
    putNumber(out, VERSION, entry.version().number());
    putHead(out, VALUE, entry.value().length);
    out.put(entry.value());
    putNumber(out, LEASE, entry.version().lease());
  }

  private static void putHead(ByteBuffer out, int field, int length) {
    if (length > 0) {
      putVarint(out, ((long) field << TYPE_BITS) | WITH_LENGTH);
      putVarint(out, length);
    }
  }

  private static void putNumber(ByteBuffer out, int field, long number) {
    if (number != 0) {
      putVarint(out, (long) field << TYPE_BITS);
      putVarint(out, number);
    }
  }

  private static void putVarint(ByteBuffer out, long number) {
    long rest = number;
    for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
      out.put((byte) (rest | 0x80));
    }
    out.put((byte) rest);
  }
}
