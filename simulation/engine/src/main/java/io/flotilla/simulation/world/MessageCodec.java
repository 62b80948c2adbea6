package io.flotilla.simulation.world;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;

/** Encodes messages like the product, and decodes them again. So nodes share no objects, and the bytes can be counted. */
final class MessageCodec {
  private static final ClassValue<Optional<Shape>> SHAPES = new ClassValue<>() {
    @Override
    protected Optional<Shape> computeValue(Class<?> type) {
      return Shape.of(type);
    }
  };

  private final Serialization serialization;

  MessageCodec(ActorSystem system) {
    serialization = SerializationExtension.get(system);
  }

  byte[] encode(Object message) {
    return serialization.findSerializerFor(message).toBinary(message);
  }

  Object decode(byte[] bytes, Object original) {
    Serializer serializer = serialization.findSerializerFor(original);
    return serializer.fromBinary(bytes);
  }

  /** The reply address in the message: the component of a record that is an actor's address. */
  static Optional<ActorRef<?>> replyTo(Object message) {
    return SHAPES.get(message.getClass()).map(shape -> (ActorRef<?>) shape.read(message, shape.address));
  }

  /** Returns the message with another reply address. */
  static Object readdressed(Object message, ActorRef<?> replyTo) {
    return SHAPES.get(message.getClass()).orElseThrow().copy(message, replyTo);
  }

  /** A class of records with a reply address, which is the component at the position {@code address}. */
  private record Shape(Constructor<?> constructor, List<Method> accessors, int address) {
    static Optional<Shape> of(Class<?> type) {
      List<RecordComponent> components = type.isRecord() ? List.of(type.getRecordComponents()) : List.of();
      List<Class<?>> types = components.stream().<Class<?>>map(RecordComponent::getType).toList();
      int address = types.indexOf(ActorRef.class);
      if (address < 0) {
        return Optional.empty();
      }
      if (address != types.lastIndexOf(ActorRef.class)) {
        throw new IllegalArgumentException(type.getName() + ": a simulated message must have at most one address");
      }
      try {
        Constructor<?> constructor = type.getDeclaredConstructor(types.toArray(Class<?>[]::new));
        List<Method> accessors = components.stream().map(RecordComponent::getAccessor).toList();
        constructor.setAccessible(true);
        accessors.forEach(accessor -> accessor.setAccessible(true));
        return Optional.of(new Shape(constructor, accessors, address));
      } catch (NoSuchMethodException impossible) {
        throw new IllegalStateException(impossible);
      }
    }

    Object read(Object message, int position) {
      try {
        return accessors.get(position).invoke(message);
      } catch (ReflectiveOperationException failure) {
        throw new IllegalStateException(failure);
      }
    }

    Object copy(Object message, ActorRef<?> replyTo) {
      Object[] values = IntStream.range(0, accessors.size()).mapToObj(i -> i == address ? replyTo : read(message, i)).toArray();
      try {
        return constructor.newInstance(values);
      } catch (ReflectiveOperationException failure) {
        throw new IllegalStateException(failure);
      }
    }
  }
}
