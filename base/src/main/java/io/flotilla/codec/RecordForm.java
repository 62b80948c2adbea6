package io.flotilla.codec;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.function.Function;

/** A record is encoded as the sequence of its components. */
final class RecordForm extends TypeForm {
  private static final Object[] NO_ARGUMENTS = {};

  private final TypeForm[] forms;
  private final Method[] accessors;
  private final Constructor<?> constructor;

  RecordForm(Class<?> type, Function<Type, TypeForm> formOf) {
    RecordComponent[] components = type.getRecordComponents();
    forms = Arrays.stream(components).map(RecordComponent::getGenericType).map(formOf).toArray(TypeForm[]::new);
    accessors = Arrays.stream(components).map(RecordComponent::getAccessor).toArray(Method[]::new);
    try {
      constructor = type.getDeclaredConstructor(Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
    } catch (NoSuchMethodException e) {
      throw new AssertionError("every record has a canonical constructor", e);
    }
    constructor.setAccessible(true);
    AccessibleObject.setAccessible(accessors, true);
  }

  @Override
  public void write(ByteWriter out, Object value) {
    try {
      for (int i = 0; i < forms.length; i++) {
        forms[i].write(out, accessors[i].invoke(value, NO_ARGUMENTS));
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public Object read(ByteReader in) throws MalformedException {
    Object[] values = new Object[forms.length];
    for (int i = 0; i < forms.length; i++) {
      values[i] = forms[i].read(in);
    }
    try {
      return constructor.newInstance(values);
    } catch (InvocationTargetException refused) {
      throw new MalformedException(
          "invalid %s: %s".formatted(constructor.getDeclaringClass().getSimpleName(), refused.getCause().getMessage()));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
