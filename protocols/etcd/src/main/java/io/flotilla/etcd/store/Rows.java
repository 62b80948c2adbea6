package io.flotilla.etcd.store;

import io.flotilla.codec.ByteReader;
import io.flotilla.codec.MalformedException;
import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.raft.machine.layers.Span;
import java.io.IOError;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * The rows in which the store keeps its changes. They are a part of the stored format.
 *
 * <pre>
 * i KEY 0 0 ~POSITION    the Version of a change, so the newest version of a key comes first
 * k LEASE KEY            nothing: the key ends with this lease
 * l POSITION             the key of a change, and the version that it has replaced
 * v POSITION             the value of a change, unless it is empty
 * </pre>
 *
 * In the index, a 255 follows each zero byte of a key. Otherwise the rows of {@code a} could sort after those of
 * {@code a\0}.
 */
final class Rows {
  static final Span ALL = new Span(new byte[0], new byte[] {'z'});

  private static final byte INDEX = 'i';
  private static final byte LEASED = 'k';
  private static final byte LOG = 'l';
  private static final byte VALUE = 'v';
  private static final int POSITION_BYTES = Long.BYTES + Integer.BYTES;
  private static final int TERMINATOR_BYTES = 2;

  private Rows() {}

  // The index

  static byte[] index(byte[] key, Position position) {
    return indexOf(key, POSITION_BYTES).putLong(~position.revision()).putInt(~position.number()).array();
  }

  /** The rows of the key's changes before the position, the newest first. */
  static Span indexBefore(byte[] key, Position at) {
    byte[] row = index(key, at);
    return new Span(KeySpan.successorOf(row), afterKeyOf(row));
  }

  static Span index(KeySpan keys) {
    return new Span(indexOf(keys.start(), 0).array(),
        keys.hasEnd() ? indexOf(keys.end(), 0).array() : new byte[] {INDEX + 1});
  }

  /** The lowest bytes above all rows with the key of this one. */
  static byte[] afterKeyOf(byte[] row) {
    byte[] bound = Arrays.copyOf(row, row.length - POSITION_BYTES);
    bound[bound.length - 1]++;
    return bound;
  }

  private static ByteBuffer indexOf(byte[] key, int moreBytes) {
    int zeros = 0;
    for (byte each : key) {
      zeros += each == 0 ? 1 : 0;
    }
    ByteBuffer row = ByteBuffer.allocate(1 + key.length + zeros + TERMINATOR_BYTES + moreBytes).put(INDEX);
    for (byte each : key) {
      row.put(each);
      if (each == 0) {
        row.put((byte) 0xFF);
      }
    }
    return row.putShort((short) 0);
  }

  static byte[] keyInIndex(byte[] row) {
    int end = row.length - TERMINATOR_BYTES - POSITION_BYTES;
    byte[] key = new byte[end - 1];
    int length = 0;
    for (int i = 1; i < end; i += row[i] == 0 ? 2 : 1) {
      key[length++] = row[i];
    }
    return length == key.length ? key : Arrays.copyOf(key, length);
  }

  static Position positionInIndex(byte[] row) {
    int start = row.length - POSITION_BYTES;
    return new Position(~numberAt(row, start, Long.BYTES), ~(int) numberAt(row, start + Long.BYTES, Integer.BYTES));
  }

  // The keys of leases

  static byte[] leased(long lease, byte[] key) {
    return ByteBuffer.allocate(1 + Long.BYTES + key.length).put(LEASED).putLong(lease).put(key).array();
  }

  static Span leasedFrom(long lease, byte[] key) {
    return new Span(leased(lease, key), KeySpan.ofPrefix(leased(lease, new byte[0])).end());
  }

  static byte[] keyInLeased(byte[] row) {
    return Arrays.copyOfRange(row, 1 + Long.BYTES, row.length);
  }

  // The log and the values

  static byte[] log(Position position) {
    return positioned(LOG, position);
  }

  static Position positionInLog(byte[] row) {
    return new Position(numberAt(row, 1, Long.BYTES), (int) numberAt(row, 1 + Long.BYTES, Integer.BYTES));
  }

  private static long numberAt(byte[] row, int start, int length) {
    long number = 0;
    for (int i = start; i < start + length; i++) {
      number = (number << Byte.SIZE) | (row[i] & 0xFF);
    }
    return number;
  }

  static byte[] value(Position position) {
    return positioned(VALUE, position);
  }

  private static byte[] positioned(byte kind, Position position) {
    return ByteBuffer.allocate(1 + POSITION_BYTES).put(kind).putLong(position.revision()).putInt(position.number()).array();
  }

  // The contents. These methods read what the codecs of Versions have written, whose reflection would slow down each scan.

  static Version versionOf(byte[] row) {
    try {
      ByteReader in = new ByteReader(row);
      Version version = readVersion(in);
      in.expectEnd();
      return version;
    } catch (MalformedException malformed) {
      throw damageOf(malformed);
    }
  }

  static Change changeOf(Position position, byte[] row) {
    try {
      ByteReader in = new ByteReader(row);
      Entry entry = new Entry(in.readBytes(), position, readVersion(in));
      Optional<Entry> previous = in.readByte() == 0 ? Optional.empty()
          : Optional.of(new Entry(entry.key(), new Position(in.readSignedLong(), in.readSignedInt()), readVersion(in)));
      in.expectEnd();
      return new Change(entry, previous);
    } catch (MalformedException malformed) {
      throw damageOf(malformed);
    }
  }

  private static Version readVersion(ByteReader in) throws MalformedException {
    return new Version(in.readSignedLong(), in.readSignedLong(), in.readSignedLong(), in.readSignedInt());
  }

  private static IOError damageOf(MalformedException malformed) {
    return new IOError(new CorruptedDataException("A row of etcd's keys is malformed: " + malformed.getMessage()));
  }
}
