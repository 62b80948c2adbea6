package io.flotilla.scenarios.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Invents a value of an encoded type. No collection is empty and the numbers differ, so each component shows in the
 * bytes.
 */
final class SampleValues {
  /** Constructors refuse some combinations, such as a range that ends before its start. */
  private static final int ATTEMPTS = 1000;

  private final Random random;
  private final ActorRef<?> actor;

  private SampleValues(Random random, ActorRef<?> actor) {
    this.random = random;
    this.actor = actor;
  }

  /** Always the same value for the same type. All its references to actors are {@code actor}. */
  static <T> T of(Class<T> type, ActorRef<?> actor) {
    return type.cast(new SampleValues(new Random(TypeNames.of(type).hashCode()), actor).value(type));
  }

  private Object value(Type type) {
    if (type instanceof ParameterizedType generic) {
      return container((Class<?>) generic.getRawType(), generic.getActualTypeArguments());
    }
    Class<?> plain = (Class<?>) type;
    if (plain.isRecord()) {
      return record(plain);
    }
    if (plain.isEnum()) {
      return oneOf(Arrays.asList(plain.getEnumConstants()));
    }
    return plain.isSealed() ? value(oneOf(EncodedTypes.casesOf(plain))) : scalar(plain);
  }

  private Object container(Class<?> type, Type[] arguments) {
    return switch (type.getSimpleName()) {
      case "ActorRef" -> actor;
      case "Optional" -> Optional.of(value(arguments[0]));
      case "List" -> List.of(value(arguments[0]));
      case "SortedSet" -> new TreeSet<>(List.of(value(arguments[0])));
      case "SortedMap" -> new TreeMap<>(Map.of(value(arguments[0]), value(arguments[1])));
      default -> throw new AssertionError("SampleValues cannot invent a " + type.getName());
    };
  }

  private Object scalar(Class<?> type) {
    return switch (type.getSimpleName()) {
      case "boolean", "Boolean" -> random.nextBoolean();
      case "int", "Integer" -> random.nextInt(1, 100);
      case "long", "Long" -> random.nextLong(1, 10_000);
      case "double" -> random.nextInt(1, 100) / 8.0;
      case "String" -> word();
      case "byte[]" -> word().getBytes(UTF_8);
      case "Duration" -> Duration.ofSeconds(random.nextInt(1, 60));
      case "UUID" -> new UUID(random.nextLong(), random.nextLong());
      default -> throw new AssertionError("SampleValues cannot invent a " + type.getName());
    };
  }

  private String word() {
    return new String(random.ints(2, 'a', 'z' + 1).toArray(), 0, 2);
  }

  private <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private Object record(Class<?> type) {
    List<RecordComponent> components = List.of(type.getRecordComponents());
    for (int attempt = 1; ; attempt++) {
      try {
        Constructor<?> constructor =
            type.getDeclaredConstructor(components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
        constructor.setAccessible(true);
        return constructor.newInstance(components.stream().map(this::component).toArray());
      } catch (ReflectiveOperationException e) {
        if (attempt == ATTEMPTS || !(e instanceof InvocationTargetException)) {
          throw new IllegalStateException("SampleValues cannot invent a valid " + type.getName(), e);
        }
      }
    }
  }

  /** No word is a column of a table. */
  private Object component(RecordComponent component) {
    return switch (component.getGenericType().getTypeName() + " " + component.getName()) {
      case "java.lang.String column" -> word() + ":" + word();
      case "java.util.List<java.lang.String> columns" -> List.of(word() + ":" + word());
      default -> value(component.getGenericType());
    };
  }

  /** The value as text, independent of any {@code toString} of ours. */
  static String describe(Object value) {
    return switch (value) {
      case Record record -> Arrays.stream(record.getClass().getRecordComponents())
          .map(component -> describe(read(component.getAccessor(), record)))
          .collect(joining(" ", record.getClass().getSimpleName() + "(", ")"));
      case Collection<?> elements -> elements.stream().map(SampleValues::describe).collect(joining(" ", "[", "]"));
      case Optional<?> optional -> describe(optional.stream().toList());
      case Map<?, ?> map -> describe(map.entrySet());
      case Map.Entry<?, ?> entry -> describe(entry.getKey()) + ":" + describe(entry.getValue());
      case byte[] bytes -> new String(bytes, UTF_8);
      case Enum<?> constant -> constant.name();
      case ActorRef<?> actor -> actor.path().name();
      default -> value.toString();
    };
  }

  private static Object read(Method accessor, Record record) {
    try {
      accessor.setAccessible(true);
      return accessor.invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
