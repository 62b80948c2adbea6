package io.flotilla.codec;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The encoding of a type without components. */
final class ValueForm extends TypeForm {
  private enum Kind { BOOLEAN, INT, LONG, DOUBLE, TEXT, BYTES, DURATION, UUID }

  private static final Map<Type, Kind> KINDS = Map.ofEntries(
      Map.entry(boolean.class, Kind.BOOLEAN), Map.entry(Boolean.class, Kind.BOOLEAN),
      Map.entry(int.class, Kind.INT), Map.entry(Integer.class, Kind.INT),
      Map.entry(long.class, Kind.LONG), Map.entry(Long.class, Kind.LONG),
      Map.entry(double.class, Kind.DOUBLE), Map.entry(String.class, Kind.TEXT), Map.entry(byte[].class, Kind.BYTES),
      Map.entry(Duration.class, Kind.DURATION), Map.entry(UUID.class, Kind.UUID));

  private final Kind kind;

  private ValueForm(Kind kind) {
    this.kind = kind;
  }

  /** Empty if the type is not one of these. */
  static Optional<TypeForm> of(Type type) {
    return Optional.ofNullable(KINDS.get(type)).map(ValueForm::new);
  }

  @Override
  public void write(ByteWriter out, Object value) {
    switch (kind) {
      case BOOLEAN -> out.writeByte((Boolean) value ? 1 : 0);
      case INT -> writeNumber(out, (Integer) value);
      case LONG -> writeNumber(out, (Long) value);
      case DOUBLE -> out.writeLong(Double.doubleToLongBits((Double) value));
      case TEXT -> writeText(out, (String) value);
      case BYTES -> out.writeUnchanging((byte[]) value);
      case DURATION -> writeNumber(out, ((Duration) value).toNanos());
      case UUID -> out.writeLong(((UUID) value).getMostSignificantBits()).writeLong(((UUID) value).getLeastSignificantBits());
    }
  }

  @Override
  public Object read(ByteReader in) throws MalformedException {
    return switch (kind) {
      case BOOLEAN -> in.readByte() != 0;
      case INT -> in.readSignedInt();
      case LONG -> in.readSignedLong();
      case DOUBLE -> Double.longBitsToDouble(in.readLong());
      case TEXT -> readText(in);
      case BYTES -> in.readBytes();
      case DURATION -> Duration.ofNanos(in.readSignedLong());
      case UUID -> new UUID(in.readLong(), in.readLong());
    };
  }

  /** Writes numbers near zero in few bytes, whether positive or negative. */
  private static void writeNumber(ByteWriter out, long value) {
    out.writeVarLong((value << 1) ^ (value >> 63));
  }

  static void writeText(ByteWriter out, String value) {
    out.writeBytes(value.getBytes(StandardCharsets.UTF_8));
  }

  static String readText(ByteReader in) throws MalformedException {
    return new String(in.readBytes(), StandardCharsets.UTF_8);
  }
}
