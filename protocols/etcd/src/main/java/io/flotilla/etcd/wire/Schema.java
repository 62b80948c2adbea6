package io.flotilla.etcd.wire;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The fields of one type of message. Thread-safe. */
final class Schema {
  private static final ClassValue<Schema> KNOWN = new ClassValue<>() {
    @Override
    protected Schema computeValue(Class<?> type) {
      return new Schema(type);
    }
  };
  private static final byte[] NO_BYTES = {};

  enum Kind { NUMBER, FLAG, ENUM, BYTES, TEXT, MESSAGE }

  /**
   * One field.
   *
   * @param index that of the record's component
   * @param type of one value
   * @param constants those of an enum
   */
  record Slot(int index, int number, String name, Kind kind, boolean isRepeated, Class<?> type, List<?> constants,
      MethodHandle accessor, boolean has32Bits) {
    /** Whether a value is a varint. Otherwise it is a length, followed by bytes. */
    boolean isVarint() {
      return kind == Kind.NUMBER || kind == Kind.FLAG || kind == Kind.ENUM;
    }

    Object constantOf(long number) {
      return number >= 0 && number < constants.size() ? constants.get((int) number) : constants.getLast();
    }

    Object valueIn(Object message) {
      try {
        return accessor.invokeExact(message);
      } catch (Throwable impossible) {
        throw new IllegalStateException("the accessor of a record has failed", impossible);
      }
    }

    private Object absent() {
      return isRepeated ? List.of() : switch (kind) {
        case NUMBER -> 0L;
        case FLAG -> false;
        case ENUM -> constants.getFirst();
        case BYTES -> NO_BYTES;
        case TEXT -> "";
        case MESSAGE -> Optional.empty();
      };
    }
  }

  private final List<Slot> slots = new ArrayList<>();
  private final Map<Long, Slot> byNumber = new HashMap<>();
  private final Map<String, Slot> byName = new HashMap<>();
  private final Object[] defaults;
  private final MethodHandle constructor;

  private Schema(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types = Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    try {
      for (RecordComponent component : components) {
        Slot slot = slotOf(slots.size(), component);
        slots.add(slot);
        byNumber.put((long) slot.number(), slot);
        byName.put(slot.name(), slot);
        byName.put(component.getName(), slot);
      }
      constructor = MethodHandles.publicLookup().findConstructor(type, MethodType.methodType(void.class, types))
          .asSpreader(Object[].class, types.length).asType(MethodType.methodType(Object.class, Object[].class));
    } catch (ReflectiveOperationException notPublic) {
      throw new IllegalArgumentException(type + " must be a public record", notPublic);
    }
    defaults = slots.stream().map(Slot::absent).toArray();
  }

  static Schema of(Class<?> type) {
    return KNOWN.get(type);
  }

  private static Slot slotOf(int index, RecordComponent component) throws IllegalAccessException {
    Field field = component.getAnnotation(Field.class);
    Class<?> type = component.getGenericType() instanceof ParameterizedType generic
        ? (Class<?>) generic.getActualTypeArguments()[0] : component.getType();
    String name = field.name().isEmpty()
        ? component.getName().replaceAll("(?=[A-Z])", "_").toLowerCase(Locale.ROOT)
        : field.name();
    MethodHandle accessor = MethodHandles.publicLookup().unreflect(component.getAccessor())
        .asType(MethodType.methodType(Object.class, Object.class));
    return new Slot(index, field.value(), name, kindOf(type), component.getType() == List.class, type,
        type.isEnum() ? List.of(type.getEnumConstants()) : List.of(), accessor, field.has32Bits());
  }

  private static Kind kindOf(Class<?> type) {
    if (type.isEnum()) {
      return Kind.ENUM;
    }
    return Map.of(long.class, Kind.NUMBER, boolean.class, Kind.FLAG, byte[].class, Kind.BYTES, String.class, Kind.TEXT)
        .getOrDefault(type, Kind.MESSAGE);
  }

  List<Slot> slots() {
    return slots;
  }

  Optional<Slot> withNumber(long number) {
    return Optional.ofNullable(byNumber.get(number));
  }

  /** Protobuf's JSON accepts a name with underscores, and also in camel case. */
  Optional<Slot> withName(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  /** The components of a message without any fields. */
  Object[] newComponents() {
    return defaults.clone();
  }

  Object create(Object[] components) {
    try {
      return constructor.invokeExact(components);
    } catch (Throwable impossible) {
      throw new IllegalStateException("the constructor of a message has failed", impossible);
    }
  }
}
