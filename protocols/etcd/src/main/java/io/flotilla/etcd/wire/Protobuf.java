package io.flotilla.etcd.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.codec.ByteWriter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** Protobuf's encoding of messages. Fields with their default value are left out, and unknown fields are skipped. */
public final class Protobuf {
  static final int VARINT = 0;
  static final int WITH_LENGTH = 2;
  static final int TYPE_BITS = 3;
  /** etcd's transactions nest at most 128 deep, with two messages for each step. */
  static final int MAX_DEPTH = 260;

  private static final int USUAL_BYTES = 64;

  private Protobuf() {}

  public static byte[] encode(Record message) {
    ByteWriter out = new ByteWriter(USUAL_BYTES);
    for (Schema.Slot slot : Schema.of(message.getClass()).slots()) {
      switch (slot.valueIn(message)) {
        case List<?> values -> values.forEach(value -> write(out, slot.number(), value, true));
        case Optional<?> nested -> nested.ifPresent(value -> write(out, slot.number(), value, true));
        case Object value -> write(out, slot.number(), value, false);
      }
    }
    return out.toByteArray();
  }

  /** What precedes the bytes of a nested message with this size. */
  public static byte[] fieldHead(int number, long sizeBytes) {
    return tag(new ByteWriter(Long.BYTES), number, WITH_LENGTH).writeVarLong(sizeBytes).toByteArray();
  }

  /** The size of a field with so many bytes. */
  public static long fieldBytes(int number, long sizeBytes) {
    return fieldHead(number, sizeBytes).length + sizeBytes;
  }

  /**
   * Decodes a message.
   *
   * @param maxElements of all repeated fields together. Otherwise a small request could fill the heap with empty messages
   * @throws EtcdException the bytes are malformed, or have too many elements
   */
  public static <T> T decode(Class<T> type, byte[] bytes, int maxElements) {
    return decode(type, ByteBuffer.wrap(bytes), maxElements);
  }

  /** The same for the rest of a buffer. The result shares no bytes with it. */
  public static <T> T decode(Class<T> type, ByteBuffer bytes, int maxElements) {
    return type.cast(new ProtobufReader(maxElements).read(Schema.of(type), bytes, 0));
  }

  static ByteWriter tag(ByteWriter out, int number, int wireType) {
    return out.writeVarLong((long) number << TYPE_BITS | wireType);
  }

  private static void write(ByteWriter out, int number, Object value, boolean evenIfDefault) {
    switch (value) {
      case Long whole -> writeVarint(out, number, whole, evenIfDefault);
      case Boolean flag -> writeVarint(out, number, flag ? 1 : 0, evenIfDefault);
      case Enum<?> constant -> writeVarint(out, number, numberOf(constant), evenIfDefault);
      case String text -> writeBytes(out, number, text.getBytes(UTF_8), evenIfDefault);
      case byte[] bytes -> writeBytes(out, number, bytes, evenIfDefault);
      default -> writeBytes(out, number, encode((Record) value), evenIfDefault);
    }
  }

  @SuppressWarnings("EnumOrdinal") // The constants of a message's enum are in the order of their numbers.
  private static int numberOf(Enum<?> constant) {
    return constant.ordinal();
  }

  private static void writeVarint(ByteWriter out, int number, long value, boolean evenIfDefault) {
    if (value != 0 || evenIfDefault) {
      tag(out, number, VARINT).writeVarLong(value);
    }
  }

  private static void writeBytes(ByteWriter out, int number, byte[] value, boolean evenIfDefault) {
    if (value.length > 0 || evenIfDefault) {
      tag(out, number, WITH_LENGTH).writeBytes(value);
    }
  }
}
