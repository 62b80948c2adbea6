package io.flotilla.persistence.kryo;

import com.esotericsoftware.kryo.io.Output;
import io.flotilla.codec.Splices;
import java.util.List;

/** An output in the heap that copies large payloads only into its result. */
public final class SplicingOutput extends Output {
  private static final int INITIAL_BYTES = 4 << 10;
  /** Larger buffers are not kept. Otherwise one large object would occupy the memory forever. */
  private static final int MAX_KEPT_BYTES = 1 << 20;

  private final Splices splices = new Splices();

  SplicingOutput() {
    super(INITIAL_BYTES, -1);
  }

  /** Like {@link Wire#writeBytes}, for an array that never changes. */
  public static void writePayload(Output out, byte[] payload) {
    if (out instanceof SplicingOutput splicing && Splices.isWorthIt(payload)) {
      out.writeVarInt(payload.length, true);
      splicing.splices.add(out.position(), payload);
    } else {
      Wire.writeBytes(out, payload);
    }
  }

  @Override
  public byte[] toBytes() {
    return splices.join(buffer, position);
  }

  List<byte[]> toPieces() {
    return splices.pieces(buffer, position);
  }

  /** Prepares it for the next object. */
  void release() {
    splices.clear();
    if (buffer.length > MAX_KEPT_BYTES) {
      setBuffer(new byte[INITIAL_BYTES], -1);
    } else {
      reset();
    }
  }
}
