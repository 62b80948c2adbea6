package io.flotilla.codec;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds the encoding of a type. */
final class Forms {
  /** Stands for a form that is still being built, because a type may contain itself. */
  private static final class Later extends TypeForm {
    private TypeForm form;

    @Override
    public void write(ByteWriter out, Object value) {
      form.write(out, value);
    }

    @Override
    public Object read(ByteReader in) throws MalformedException {
      return form.read(in);
    }
  }

  private final Map<Type, TypeForm> known = new HashMap<>();

  Forms(List<TextForm<?>> more) {
    more.forEach(text -> known.put(text.type(), ofText(text)));
  }

  TypeForm of(Type type) {
    if (!known.containsKey(type)) {
      Later later = new Later();
      known.put(type, later);
      later.form = type instanceof ParameterizedType generic ? ofGeneric(generic) : ofClass((Class<?>) type);
      known.put(type, later.form);
    }
    return known.get(type);
  }

  private TypeForm ofClass(Class<?> type) {
    if (type.isEnum()) {
      return ofEnum(type);
    }
    if (type.isRecord()) {
      return new RecordForm(type, this::of);
    }
    return type.isSealed() ? new SealedForm(type, this::of) : ValueForm.of(type).orElseThrow(() -> refusalOf(type));
  }

  private TypeForm ofGeneric(ParameterizedType type) {
    if (known.containsKey(type.getRawType())) {
      return known.get(type.getRawType());
    }
    List<TypeForm> arguments = Arrays.stream(type.getActualTypeArguments()).map(this::of).toList();
    return switch (((Class<?>) type.getRawType()).getSimpleName()) {
      case "Optional" -> ContainerForms.ofOptional(arguments.getFirst());
      case "List" -> ContainerForms.ofCollection(arguments.getFirst(), false);
      case "SortedSet" -> ContainerForms.ofCollection(arguments.getFirst(), true);
      case "SortedMap" -> ContainerForms.ofMap(arguments.getFirst(), arguments.getLast());
      default -> throw refusalOf(type);
    };
  }

  private static IllegalArgumentException refusalOf(Type type) {
    return new IllegalArgumentException("%s cannot be encoded: see RecordCodec".formatted(type));
  }

  private static TypeForm ofEnum(Class<?> type) {
    Map<String, Object> byName =
        Arrays.stream(type.getEnumConstants()).collect(Collectors.toMap(constant -> ((Enum<?>) constant).name(), constant -> constant));
    return new TypeForm() {
      @Override
      public void write(ByteWriter out, Object value) {
        ValueForm.writeText(out, ((Enum<?>) value).name());
      }

      @Override
      public Object read(ByteReader in) throws MalformedException {
        String name = ValueForm.readText(in);
        Object constant = byName.get(name);
        if (constant == null) {
          throw unknown(type, name);
        }
        return constant;
      }
    };
  }

  static MalformedException unknown(Class<?> type, String name) {
    return new MalformedException("there is no %s %s".formatted(type.getSimpleName(), name));
  }

  private static TypeForm ofText(Form text) {
    return new TypeForm() {
      @Override
      public void write(ByteWriter out, Object value) {
        text.write(out, value);
      }

      @Override
      public Object read(ByteReader in) throws MalformedException {
        return text.read(in);
      }
    };
  }
}
