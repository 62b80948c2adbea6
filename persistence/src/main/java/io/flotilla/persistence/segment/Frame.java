package io.flotilla.persistence.segment;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * One {@link EventWrite} in a segment. Frames follow each other without gaps. Numbers are big-endian.
 *
 * <pre>
 * long   tag             the segment's salt plus the frame's offset
 * int    length          of the whole frame
 * int    syncedBytes     how much of the segment was durable before the frame was written
 * long   predecessor     the id's event before these, or the last deleted one; 0 if there is none
 * long   lastSequenceNr
 * int    idBytes, and the persistence id in UTF-8
 * for each event: long sequenceNr, int envelopeBytes, int payloadBytes, the envelope, the payload
 * int    CRC32C of all the above
 * </pre>
 *
 * @param start where the frame begins in {@code bytes}
 */
record Frame(byte[] bytes, int start, int length, int syncedBytes, long predecessor, long lastSequenceNr, String persistenceId) {
  private static final int HEAD_BYTES = 3 * Long.BYTES + 3 * Integer.BYTES;
  private static final int ID_BYTES_AT = HEAD_BYTES - Integer.BYTES;
  private static final int EVENT_HEAD_BYTES = Long.BYTES + 2 * Integer.BYTES;
  private static final int CHECKSUM_BYTES = Integer.BYTES;

  static int lengthOf(EventWrite write) {
    long length = (long) HEAD_BYTES + write.persistenceId().getBytes(UTF_8).length + CHECKSUM_BYTES;
    for (SerializedEvent event : write.events()) {
      length += (long) EVENT_HEAD_BYTES + event.envelope().length + event.payloadBytes();
    }
    return Math.toIntExact(length);
  }

  /** The frame's bytes, in pieces that include the events' own arrays. */
  static List<byte[]> encode(EventWrite write, long predecessor, long salt, int offset, int syncedBytes) {
    byte[] id = write.persistenceId().getBytes(UTF_8);
    List<byte[]> pieces = new ArrayList<>();
    pieces.add(ByteBuffer.allocate(HEAD_BYTES + id.length).putLong(salt + offset).putInt(lengthOf(write)).putInt(syncedBytes)
        .putLong(predecessor).putLong(write.lastSequenceNr()).putInt(id.length).put(id).array());
    for (SerializedEvent event : write.events()) {
      pieces.add(ByteBuffer.allocate(EVENT_HEAD_BYTES + event.envelope().length).putLong(event.sequenceNr())
          .putInt(event.envelope().length).putInt(event.payloadBytes()).put(event.envelope()).array());
      pieces.addAll(event.pieces());
    }
    CRC32C crc = new CRC32C();
    for (byte[] piece : pieces) {
      crc.update(piece);
    }
    pieces.add(ByteBuffer.allocate(CHECKSUM_BYTES).putInt((int) crc.getValue()).array());
    return pieces;
  }

  /**
   * The frame at an offset of a segment. Empty if there is no whole frame with the right tag and checksum.
   *
   * @param window a part of the segment, up to the buffer's limit
   * @param windowOffset where that part begins in the segment
   */
  static Optional<Frame> at(int offset, ByteBuffer window, int windowOffset, long salt) {
    int start = offset - windowOffset;
    int available = window.limit() - start;
    if (available < HEAD_BYTES + CHECKSUM_BYTES || window.getLong(start) != salt + offset) {
      return Optional.empty();
    }
    ByteBuffer head = window.slice(start + Long.BYTES, HEAD_BYTES - Long.BYTES);
    int length = head.getInt();
    if (length < HEAD_BYTES + CHECKSUM_BYTES || length > available || !hasRightChecksum(window, start, length)) {
      return Optional.empty();
    }
    int inArray = window.arrayOffset() + start;
    return Optional.of(new Frame(window.array(), inArray, length, head.getInt(), head.getLong(), head.getLong(),
        new String(window.array(), inArray + HEAD_BYTES, head.getInt(), UTF_8)));
  }

  private static boolean hasRightChecksum(ByteBuffer window, int start, int length) {
    CRC32C crc = new CRC32C();
    crc.update(window.slice(start, length - CHECKSUM_BYTES));
    return window.getInt(start + length - CHECKSUM_BYTES) == (int) crc.getValue();
  }

  /** Copies the events with these sequence numbers. */
  List<SerializedEvent> events(long after, long upTo) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    List<SerializedEvent> events = new ArrayList<>();
    for (int next = start + HEAD_BYTES + buffer.getInt(start + ID_BYTES_AT); next < start + length - CHECKSUM_BYTES; ) {
      long sequenceNr = buffer.position(next).getLong();
      int envelopeAt = next + EVENT_HEAD_BYTES;
      int payloadAt = envelopeAt + buffer.getInt();
      next = payloadAt + buffer.getInt();
      if (after < sequenceNr && sequenceNr <= upTo) {
        events.add(new SerializedEvent(sequenceNr, Arrays.copyOfRange(bytes, envelopeAt, payloadAt), Arrays.copyOfRange(bytes, payloadAt, next)));
      }
    }
    return events;
  }
}
