package io.flotilla.persistence.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Registration;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.util.DefaultClassResolver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A strict Kryo. It refuses classes that are not registered, and ids that are used twice. It does not track references, so object graphs must be
 * trees. Not thread-safe, like Kryo.
 */
final class StrictKryo extends Kryo {
  /** Deeper than any valid message. Without this limit, a malformed message could overflow the stack. */
  private static final int MAX_DEPTH = 100;

  /** Registered types that also stand for their subtypes, such as the hidden classes of {@code List.of}. */
  private final List<Class<?>> families = new ArrayList<>();

  StrictKryo() {
    super(new DefaultClassResolver(), null);
    setRegistrationRequired(true);
    setMaxDepth(MAX_DEPTH);
  }

  /** Registers a type with all its subtypes, unless the type or the id is already registered. */
  void offer(int id, Class<?> type, Serializer<?> serializer) {
    if (getClassResolver().getRegistration(id) == null && getClassResolver().getRegistration(type) == null) {
      register(type, serializer, id);
      families.add(type);
    }
  }

  @Override
  @SuppressWarnings("rawtypes")
  public Registration getRegistration(Class type) {
    Registration exact = getClassResolver().getRegistration(type);
    if (exact != null) {
      return exact;
    }
    Optional<Class<?>> family = families.stream().filter(candidate -> candidate.isAssignableFrom(type)).findFirst();
    return super.getRegistration(family.orElse(type));
  }

  @Override
  public Registration register(Registration registration) {
    Registration sameId = getClassResolver().getRegistration(registration.getId());
    if (sameId != null && sameId.getType() != registration.getType()) {
      throw new IllegalStateException("Kryo id %d is used for both %s and %s"
          .formatted(registration.getId(), sameId.getType().getName(), registration.getType().getName()));
    }
    return super.register(registration);
  }

  @Override
  @SuppressWarnings("rawtypes")
  protected String unregisteredClassMessage(Class type) {
    return type.getName() + " is not registered with Kryo: a KryoModule under flotilla.serialization.modules must register it";
  }
}
