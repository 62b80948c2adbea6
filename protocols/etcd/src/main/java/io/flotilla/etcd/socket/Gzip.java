package io.flotilla.etcd.socket;

import io.flotilla.etcd.wire.EtcdError;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;

/** Unpacks a message of gRPC. Its size stands at its end, so the port can check and count that memory first. */
final class Gzip {
  private static final EtcdError MALFORMED = EtcdError.malformed("the message is not one whole stream of gzip");
  /** The header and the trailer. */
  private static final int MIN_BYTES = 18;

  private Gzip() {}

  /** The size that the message claims to have. */
  static long unpackedBytes(ByteBuf packed) {
    MALFORMED.unless(packed.readableBytes() >= MIN_BYTES);
    return packed.getUnsignedIntLE(packed.writerIndex() - Integer.BYTES);
  }

  /** Never unpacks more than the claimed size. */
  static byte[] unpack(ByteBuf packed) {
    byte[] message = new byte[Math.toIntExact(unpackedBytes(packed))];
    try (InputStream in = new GZIPInputStream(new ByteBufInputStream(packed))) {
      MALFORMED.unless(in.readNBytes(message, 0, message.length) == message.length && in.read() < 0);
      return message;
    } catch (IOException _) {
      throw MALFORMED.exception();
    }
  }
}
