package io.flotilla.codec;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** An optional, a collection and a map are encoded as the number of their elements, followed by the elements. */
final class ContainerForms {
  private ContainerForms() {}

  static TypeForm ofOptional(TypeForm element) {
    return new TypeForm() {
      @Override
      public void write(ByteWriter out, Object value) {
        Optional<?> optional = (Optional<?>) value;
        out.writeByte(optional.isEmpty() ? 0 : 1);
        if (optional.isPresent()) {
          element.write(out, optional.get());
        }
      }

      @Override
      public Object read(ByteReader in) throws MalformedException {
        return in.readByte() == 0 ? Optional.empty() : Optional.of(element.read(in));
      }
    };
  }

  /** A list, or a sorted set. */
  static TypeForm ofCollection(TypeForm element, boolean isSet) {
    return new TypeForm() {
      @Override
      public void write(ByteWriter out, Object value) {
        Object[] elements = ((Collection<?>) value).toArray();
        out.writeVarLong(elements.length);
        for (Object each : elements) {
          element.write(out, each);
        }
      }

      @Override
      public Object read(ByteReader in) throws MalformedException {
        List<Object> elements = new ArrayList<>();
        for (int left = in.readVarInt(); left > 0; left--) {
          elements.add(element.read(in));
        }
        return isSet ? new TreeSet<>(elements) : List.copyOf(elements);
      }
    };
  }

  static TypeForm ofMap(TypeForm keys, TypeForm values) {
    return new TypeForm() {
      @Override
      public void write(ByteWriter out, Object value) {
        SortedMap<?, ?> map = (SortedMap<?, ?>) value;
        out.writeVarLong(map.size());
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          keys.write(out, entry.getKey());
          values.write(out, entry.getValue());
        }
      }

      @Override
      public Object read(ByteReader in) throws MalformedException {
        SortedMap<Object, Object> map = new TreeMap<>();
        for (int left = in.readVarInt(); left > 0; left--) {
          map.put(keys.read(in), values.read(in));
        }
        return map;
      }
    };
  }
}
