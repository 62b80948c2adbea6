package io.flotilla.cluster.machines;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;

/**
 * What a group keeps about its machine from level 5 on. In a snapshot, it is the number -2 as four bytes, the record's
 * length as four bytes, and the record. {@link #FIRST} is left out, so the snapshots of lower levels do not change.
 *
 * @param version the group's version of the machine
 * @param thrownDigest of the indexes whose commands have thrown an exception
 */
@Since(5)
record MachineHeader(int version, long thrownDigest) {
  static final int LEVEL = 5;
  static final RecordCodec<MachineHeader> CODEC = RecordCodec.of(MachineHeader.class);
  static final MachineHeader FIRST = new MachineHeader(MachineService.FIRST_VERSION, 0);

  private static final int MARK = -2;
  /** It is odd, so two digests that differ still do after the same further indexes. */
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  MachineHeader withVersion(int next) {
    return new MachineHeader(next, thrownDigest);
  }

  MachineHeader withThrowAt(long index) {
    return new MachineHeader(version, (Long.rotateLeft(thrownDigest, 31) + index) * MULTIPLIER);
  }

  MachineHeader withoutThrows() {
    return new MachineHeader(version, FIRST.thrownDigest);
  }

  void writeTo(OutputStream out) throws IOException {
    if (!equals(FIRST)) {
      byte[] bytes = CODEC.encode(this);
      out.write(ByteBuffer.allocate(2 * Integer.BYTES).putInt(MARK).putInt(bytes.length).array());
      out.write(bytes);
    }
  }

  /** The stream must be able to take back four bytes. */
  static MachineHeader readFrom(PushbackInputStream in) throws IOException {
    DataInputStream data = new DataInputStream(in);
    int first = data.readInt();
    if (first == MARK) {
      return CODEC.decode(in.readNBytes(data.readInt()));
    }
    in.unread(ByteBuffer.allocate(Integer.BYTES).putInt(first).array());
    return FIRST;
  }
}
