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
  /** The length, the silence and the kind. */
  private static final int FIXED_BYTES = 2 * Integer.BYTES + 1;
  private static final int MAX_COPIED_BYTES = 16 << 10;

  private Frames() {}

  /** The header is put together in an array, because each call of Netty's buffer costs as much as copying it. */
  static void write(Frame frame, int silenceMillis, ByteBuf out) {
    byte[] bytes = new byte[FIXED_BYTES + fieldBytesOf(frame)];
    ByteBuffer header = ByteBuffer.wrap(bytes).putInt(0).putInt(silenceMillis);
    switch (frame) {
      case Frame.Hello(long clusterId, String from, String to) -> putText(to, putText(from, header.put(HELLO).putLong(clusterId)));
      case Frame.Message(String receiver, _) -> putText(receiver, header.put(MESSAGE));
      case Frame.Ping _ -> header.put(PING);
      case Frame.Pong _ -> header.put(PONG);
    }
    ByteBuffer content = frame instanceof Frame.Message message ? message.content().duplicate() : ByteBuffer.allocate(0);
    header.putInt(0, header.position() - Integer.BYTES + content.remaining());
    out.writeBytes(bytes, 0, header.position()).writeBytes(content);
  }

  /** At most. */
  private static int fieldBytesOf(Frame frame) {
    return switch (frame) {
      case Frame.Hello(_, String from, String to) -> Long.BYTES + maxBytesOf(from) + maxBytesOf(to);
      case Frame.Message(String receiver, _) -> maxBytesOf(receiver);
      case Frame.Ping _, Frame.Pong _ -> 0;
    };
  }

  private static int maxBytesOf(String text) {
    return Short.BYTES + ByteBufUtil.utf8MaxBytes(text.length());
  }

  private static ByteBuffer putText(String text, ByteBuffer out) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return out.putShort((short) bytes.length).put(bytes);
  }

  /**
   * Takes the next frame. If it is incomplete, nothing is taken. The content of a message is valid only until {@code in} changes.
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
    ByteBuffer body = take(in.skipBytes(Integer.BYTES), length);
    int silenceMillis = require(body, Integer.BYTES).getInt();
    if (silenceMillis < 0) {
      throw new CorruptedFrameException("a frame has a silence of %d ms: must not be negative".formatted(silenceMillis));
    }
    Frame frame = readBody(body);
    if (body.hasRemaining()) {
      throw new CorruptedFrameException("%d bytes follow the last field of a frame".formatted(body.remaining()));
    }
    return Optional.of(new Frame.Received(frame, silenceMillis));
  }

  /** A small frame is copied, because its many fields are quicker to read from an array. */
  private static ByteBuffer take(ByteBuf in, int length) {
    if (length > MAX_COPIED_BYTES) {
      return in.readSlice(length).nioBuffer();
    }
    byte[] bytes = new byte[length];
    in.readBytes(bytes);
    return ByteBuffer.wrap(bytes);
  }

  private static Frame readBody(ByteBuffer body) {
    byte kind = require(body, 1).get();
    return switch (kind) {
      case HELLO -> new Frame.Hello(require(body, Long.BYTES).getLong(), readText(body), readText(body));
      case MESSAGE -> new Frame.Message(readText(body), readRest(body));
      case PING -> new Frame.Ping();
      case PONG -> new Frame.Pong();
      default -> throw new CorruptedFrameException("a frame has the unknown kind " + kind);
    };
  }

  private static String readText(ByteBuffer body) {
    byte[] bytes = new byte[Short.toUnsignedInt(require(body, Short.BYTES).getShort())];
    require(body, bytes.length).get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private static ByteBuffer readRest(ByteBuffer body) {
    ByteBuffer rest = body.slice();
    body.position(body.limit());
    return rest;
  }

  private static ByteBuffer require(ByteBuffer body, int bytes) {
    if (body.remaining() < bytes) {
      throw new CorruptedFrameException("a frame ends inside a field");
    }
    return body;
  }
}
