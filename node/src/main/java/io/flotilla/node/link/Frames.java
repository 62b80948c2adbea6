package io.flotilla.node.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.CorruptedFrameException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Writes and reads {@link Frame}s. */
final class Frames {
  /** A later version of the protocol takes another number, so the two versions fall back to remoting. */
  private static final byte HELLO = 1;
  private static final byte MESSAGE = 2;
  private static final byte PING = 3;
  private static final byte PONG = 4;

  private Frames() {}

  static void write(Frame frame, int silenceMillis, ByteBuf out) {
    int start = out.writerIndex();
    out.writeInt(0).writeInt(silenceMillis);
    switch (frame) {
      case Frame.Hello(long clusterId, String from, String to) -> {
        out.writeByte(HELLO).writeLong(clusterId);
        writeText(from, out);
        writeText(to, out);
      }
      case Frame.Message(String receiver, ByteBuffer content) -> {
        writeText(receiver, out.writeByte(MESSAGE));
        out.writeBytes(content.duplicate());
      }
      case Frame.Ping _ -> out.writeByte(PING);
      case Frame.Pong _ -> out.writeByte(PONG);
    }
    out.setInt(start, out.writerIndex() - start - Integer.BYTES);
  }

  private static void writeText(String text, ByteBuf out) {
    out.writeShort(ByteBufUtil.utf8Bytes(text)).writeCharSequence(text, StandardCharsets.UTF_8);
  }

  /**
   * Takes the next frame. If it is incomplete, nothing is taken.
   *
   * @throws CorruptedFrameException the bytes are not a frame of at most {@code maxBytes}
   */
  static Optional<Frame.Received> read(ByteBuf in, int maxBytes) {
    if (in.readableBytes() < Integer.BYTES) {
      return Optional.empty();
    }
    int length = in.getInt(in.readerIndex());
    if (length < 1 || length > maxBytes) {
      throw new CorruptedFrameException("a frame has the length %d: must be 1 to %d".formatted(length, maxBytes));
    }
    if (in.readableBytes() - Integer.BYTES < length) {
      return Optional.empty();
    }
    ByteBuf body = in.skipBytes(Integer.BYTES).readSlice(length);
    int silenceMillis = take(body, Integer.BYTES).readInt();
    if (silenceMillis < 0) {
      throw new CorruptedFrameException("a frame has a silence of %d ms: must not be negative".formatted(silenceMillis));
    }
    Frame frame = readBody(body);
    if (body.isReadable()) {
      throw new CorruptedFrameException("%d bytes follow the last field of a frame".formatted(body.readableBytes()));
    }
    return Optional.of(new Frame.Received(frame, silenceMillis));
  }

  private static Frame readBody(ByteBuf body) {
    byte kind = take(body, 1).readByte();
    return switch (kind) {
      case HELLO -> new Frame.Hello(take(body, Long.BYTES).readLong(), readText(body), readText(body));
      case MESSAGE -> new Frame.Message(readText(body), body.readSlice(body.readableBytes()).nioBuffer());
      case PING -> new Frame.Ping();
      case PONG -> new Frame.Pong();
      default -> throw new CorruptedFrameException("a frame has the unknown kind " + kind);
    };
  }

  private static String readText(ByteBuf body) {
    return take(body, take(body, Short.BYTES).readUnsignedShort()).toString(StandardCharsets.UTF_8);
  }

  private static ByteBuf take(ByteBuf body, int bytes) {
    if (body.readableBytes() < bytes) {
      throw new CorruptedFrameException("a frame ends inside a field");
    }
    return body.readSlice(bytes);
  }
}
