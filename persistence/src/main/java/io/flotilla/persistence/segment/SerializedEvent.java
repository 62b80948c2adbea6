package io.flotilla.persistence.segment;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * An event in two parts, which the journal plugin defines.
 *
 * @param pieces the payload. It may be in several arrays, so that large ones are copied only into the writer's buffer
 */
public record SerializedEvent(long sequenceNr, byte[] envelope, List<byte[]> pieces) {
  public SerializedEvent(long sequenceNr, byte[] envelope, byte[] payload) {
    this(sequenceNr, envelope, List.of(payload));
  }

  int payloadBytes() {
    int bytes = 0;
    for (byte[] piece : pieces) {
      bytes = Math.addExact(bytes, piece.length);
    }
    return bytes;
  }

  /** Copies only if there are several pieces, which an event that was read never has. */
  public byte[] payload() {
    if (pieces.size() == 1) {
      return pieces.getFirst();
    }
    ByteBuffer joined = ByteBuffer.allocate(payloadBytes());
    pieces.forEach(joined::put);
    return joined.array();
  }
}
