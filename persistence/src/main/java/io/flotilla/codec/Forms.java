package io.flotilla.codec;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the encoding of a type. A record is encoded as the sequence of its components. */
final class Forms {
  private interface Reader {
    Object read(ByteReader in) throws MalformedException;
  }

  private interface Writer<A> {
    void write(ByteWriter out, A value);
  }

  /** One record of a sealed interface. */
  private record Case(Form form, int level) {}

  private final Map<Type, Form> known = new HashMap<>();

  Forms(List<TextForm<?>> more) {
    know(boolean.class, (out, value) -> out.writeByte(value ? 1 : 0), in -> in.readByte() != 0);
    know(int.class, (out, value) -> writeNumber(out, value), Forms::readInt);
    know(long.class, Forms::writeNumber, Forms::readNumber);
    know(double.class, (out, value) -> out.writeLong(Double.doubleToLongBits(value)), in -> Double.longBitsToDouble(in.readLong()));
    know(String.class, Forms::writeText, Forms::readText);
    know(byte[].class, ByteWriter::writeBytes, ByteReader::readBytes);
    know(Duration.class, (out, value) -> writeNumber(out, value.toNanos()), in -> Duration.ofNanos(readNumber(in)));
    know(UUID.class, (out, value) -> out.writeLong(value.getMostSignificantBits()).writeLong(value.getLeastSignificantBits()),
        in -> new UUID(in.readLong(), in.readLong()));
    known.put(Boolean.class, known.get(boolean.class));
    known.put(Integer.class, known.get(int.class));
    known.put(Long.class, known.get(long.class));
    more.forEach(form -> known.put(form.type(), form));
  }

  /** Writes numbers near zero in few bytes, whether positive or negative. */
  private static void writeNumber(ByteWriter out, long value) {
    out.writeVarLong((value << 1) ^ (value >> 63));
  }

  private static long readNumber(ByteReader in) throws MalformedException {
    long value = in.readVarLong();
    return (value >>> 1) ^ -(value & 1);
  }

  private static int readInt(ByteReader in) throws MalformedException {
    long value = readNumber(in);
    if (value != (int) value) {
      throw new MalformedException("%d does not fit into an int".formatted(value));
    }
    return (int) value;
  }

  static void writeText(ByteWriter out, String value) {
    out.writeBytes(value.getBytes(StandardCharsets.UTF_8));
  }

  static String readText(ByteReader in) throws MalformedException {
    return new String(in.readBytes(), StandardCharsets.UTF_8);
  }

  private <A> void know(Class<A> type, Writer<A> writer, Reader reader) {
    known.put(type, form(writer, reader));
  }

  @SuppressWarnings("unchecked") // A form is used only for components of its type.
  private static <A> Form form(Writer<A> writer, Reader reader) {
    return new Form() {
      @Override
      public void write(ByteWriter out, Object value) {
        writer.write(out, (A) value);
      }

      @Override
      public Object read(ByteReader in) throws MalformedException {
        return reader.read(in);
      }
    };
  }

  Form of(Type type) {
    Form form = known.get(type);
    if (form == null) {
      known.put(type, form((out, value) -> known.get(type).write(out, value), in -> known.get(type).read(in))); // A type may contain itself.
      form = type instanceof ParameterizedType generic ? ofGeneric(generic) : ofClass((Class<?>) type);
      known.put(type, form);
    }
    return form;
  }

  private Form ofClass(Class<?> type) {
    if (type.isEnum()) {
      return ofNamed(type, Arrays.stream(type.getEnumConstants()), constant -> ((Enum<?>) constant).name());
    }
    if (type.isRecord()) {
      return ofRecord(type);
    }
    if (type.isSealed()) {
      return ofSealed(type);
    }
    throw new IllegalArgumentException("%s cannot be encoded: see RecordCodec".formatted(type));
  }

  private Form ofGeneric(ParameterizedType type) {
    if (known.containsKey(type.getRawType())) {
      return known.get(type.getRawType());
    }
    List<Form> arguments = Arrays.stream(type.getActualTypeArguments()).map(this::of).toList();
    Form first = arguments.getFirst();
    return switch (((Class<?>) type.getRawType()).getSimpleName()) {
      case "Optional" -> form((ByteWriter out, Optional<?> value) -> writeAll(out, value.isEmpty() ? List.of() : List.of(value.get()), first),
          in -> in.readByte() == 0 ? Optional.empty() : Optional.of(first.read(in)));
      case "List" -> form((ByteWriter out, List<?> value) -> writeAll(out, value, first), in -> List.copyOf(readAll(in, first)));
      case "SortedSet" -> form((ByteWriter out, SortedSet<?> value) -> writeAll(out, value, first), in -> new TreeSet<>(readAll(in, first)));
      case "SortedMap" -> ofMap(first, arguments.getLast());
      default -> throw new IllegalArgumentException("%s cannot be encoded: see RecordCodec".formatted(type));
    };
  }

  private static void writeAll(ByteWriter out, Collection<?> values, Form form) {
    out.writeVarLong(values.size());
    values.forEach(value -> form.write(out, value));
  }

  private static List<Object> readAll(ByteReader in, Form form) throws MalformedException {
    List<Object> values = new ArrayList<>();
    for (int left = in.readVarInt(); left > 0; left--) {
      values.add(form.read(in));
    }
    return values;
  }

  private static Form ofMap(Form key, Form value) {
    return form((ByteWriter out, SortedMap<?, ?> map) -> {
      out.writeVarLong(map.size());
      map.forEach((k, v) -> {
        key.write(out, k);
        value.write(out, v);
      });
    }, in -> {
      SortedMap<Object, Object> map = new TreeMap<>();
      for (int left = in.readVarInt(); left > 0; left--) {
        map.put(key.read(in), value.read(in));
      }
      return map;
    });
  }

  private static Form ofNamed(Class<?> type, Stream<?> constants, Function<Object, String> name) {
    Map<String, Object> byName = constants.collect(Collectors.toMap(name, constant -> constant));
    return form((out, value) -> writeText(out, name.apply(value)), in -> find(type, byName, readText(in)));
  }

  private static <A> A find(Class<?> type, Map<String, A> byName, String name) throws MalformedException {
    A found = byName.get(name);
    if (found == null) {
      throw unknown(type, name);
    }
    return found;
  }

  private static MalformedException unknown(Class<?> type, String name) {
    return new MalformedException("there is no %s %s".formatted(type.getSimpleName(), name));
  }

  private Form ofSealed(Class<?> type) {
    Map<String, Case> byName = records(type).distinct()
        .collect(Collectors.toMap(Class::getSimpleName, record -> new Case(of(record), levelOf(record))));
    return form((out, value) -> {
      String name = value.getClass().getSimpleName();
      writeText(out, name);
      byName.get(name).form().write(out, value);
    }, in -> {
      String name = readText(in);
      Case found = find(type, byName, name);
      if (found.level() > in.level()) {
        throw unknown(type, name); // The message may become a reply, so it must equal that of an older replica.
      }
      return found.form().read(in);
    });
  }

  private static int levelOf(Class<?> record) {
    return record.isAnnotationPresent(Since.class) ? record.getAnnotation(Since.class).value() : Level.FIRST;
  }

  private static Stream<Class<?>> records(Class<?> type) {
    return type.isSealed() ? Arrays.stream(type.getPermittedSubclasses()).flatMap(Forms::records) : Stream.of(type);
  }

  private Form ofRecord(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    Form[] forms = Arrays.stream(components).map(component -> of(component.getGenericType())).toArray(Form[]::new);
    Method[] accessors = Arrays.stream(components).map(RecordComponent::getAccessor).toArray(Method[]::new);
    Constructor<?> constructor = constructor(type, components);
    Arrays.stream(accessors).forEach(accessor -> accessor.setAccessible(true));
    return form((out, value) -> {
      for (int i = 0; i < forms.length; i++) {
        forms[i].write(out, component(accessors[i], value));
      }
    }, in -> {
      Object[] values = new Object[forms.length];
      for (int i = 0; i < forms.length; i++) {
        values[i] = forms[i].read(in);
      }
      return construct(constructor, values);
    });
  }

  private static Constructor<?> constructor(Class<?> type, RecordComponent[] components) {
    try {
      Constructor<?> constructor = type.getDeclaredConstructor(Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
      constructor.setAccessible(true);
      return constructor;
    } catch (NoSuchMethodException e) {
      throw new AssertionError("every record has a canonical constructor", e);
    }
  }

  private static Object component(Method accessor, Object value) {
    try {
      return accessor.invoke(value);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Object construct(Constructor<?> constructor, Object[] values) throws MalformedException {
    try {
      return constructor.newInstance(values);
    } catch (InvocationTargetException refused) {
      throw new MalformedException("invalid %s: %s".formatted(constructor.getDeclaringClass().getSimpleName(), refused.getCause().getMessage()));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
