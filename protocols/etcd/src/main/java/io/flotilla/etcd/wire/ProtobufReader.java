package io.flotilla.etcd.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decodes one message. It checks every length before it allocates memory. */
final class ProtobufReader {
  private static final int FIXED_64 = 1;
  private static final int FIXED_32 = 5;
  private static final int TYPE_MASK = 7;

  private int elementsLeft;

  ProtobufReader(int maxElements) {
    elementsLeft = maxElements;
  }

  Object read(Schema schema, ByteBuffer in, int depth) {
    if (depth > Protobuf.MAX_DEPTH) {
      throw EtcdError.TOO_MANY_OPERATIONS.exception();
    }
    Object[] components = schema.newComponents();
    while (in.hasRemaining()) {
      long tag = readVarint(in);
      long number = tag >>> Protobuf.TYPE_BITS;
      int wireType = (int) (tag & TYPE_MASK);
      require(number > 0, "a field has the number 0");
      schema.withNumber(number)
          .ifPresentOrElse(slot -> readField(slot, wireType, in, components, depth), () -> skip(wireType, in));
    }
    return schema.create(components);
  }

  private void readField(Schema.Slot slot, int wireType, ByteBuffer in, Object[] components, int depth) {
    boolean isPacked = slot.isRepeated() && slot.isVarint() && wireType == Protobuf.WITH_LENGTH;
    if (isPacked) {
      for (ByteBuffer packed = slice(in, readVarint(in)); packed.hasRemaining();) {
        set(components, slot, readValue(slot, packed, depth));
      }
    } else if (wireType == (slot.isVarint() ? Protobuf.VARINT : Protobuf.WITH_LENGTH)) {
      set(components, slot, readValue(slot, in, depth));
    } else {
      throw EtcdError.malformed("the field %s has the wire type %d".formatted(slot.name(), wireType)).exception();
    }
  }

  private Object readValue(Schema.Slot slot, ByteBuffer in, int depth) {
    long number = readVarint(in);
    return switch (slot.kind()) {
      case NUMBER -> number;
      case FLAG -> number != 0;
      case ENUM -> slot.constantOf(number);
      case BYTES -> readBytes(in, number);
      case TEXT -> new String(readBytes(in, number), UTF_8);
      case MESSAGE -> read(Schema.of(slot.type()), slice(in, number), depth + 1);
    };
  }

  private void set(Object[] components, Schema.Slot slot, Object value) {
    if (!slot.isRepeated()) {
      components[slot.index()] = slot.kind() == Schema.Kind.MESSAGE ? Optional.of(value) : value;
      return;
    }
    if (--elementsLeft < 0) {
      throw EtcdError.TOO_MANY_OPERATIONS.exception();
    }
    @SuppressWarnings("unchecked") // The component of a repeated field is a list.
    List<Object> earlier = (List<Object>) components[slot.index()];
    List<Object> values = earlier.isEmpty() ? new ArrayList<>() : earlier;
    values.add(value);
    components[slot.index()] = values;
  }

  private static void skip(int wireType, ByteBuffer in) {
    switch (wireType) {
      case Protobuf.VARINT -> readVarint(in);
      case FIXED_64 -> slice(in, Long.BYTES);
      case Protobuf.WITH_LENGTH -> slice(in, readVarint(in));
      case FIXED_32 -> slice(in, Integer.BYTES);
      default -> throw EtcdError.malformed("a field has the wire type " + wireType).exception();
    }
  }

  static long readVarint(ByteBuffer in) {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE; shift += 7) {
      require(in.hasRemaining(), "the message ends within a number");
      byte next = in.get();
      value |= (long) (next & 0x7F) << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw EtcdError.malformed("a number has more than 10 bytes").exception();
  }

  static byte[] readBytes(ByteBuffer in, long length) {
    ByteBuffer field = slice(in, length);
    byte[] bytes = new byte[field.remaining()];
    field.get(bytes);
    return bytes;
  }

  private static ByteBuffer slice(ByteBuffer in, long length) {
    require(length >= 0 && length <= in.remaining(), "the message ends within a field");
    ByteBuffer field = in.slice(in.position(), (int) length);
    in.position(in.position() + (int) length);
    return field;
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw EtcdError.malformed(otherwise).exception();
    }
  }
}
