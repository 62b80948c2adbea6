package io.flotilla.raft.machine;

import io.flotilla.persistence.SnapshotContent;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Writes one of the {@link StateParts}. Each array has its length in front, so different states give different bytes. */
public final class PartWriter {
  private final DataOutputStream out;

  private PartWriter(DataOutputStream out) {
    this.out = out;
  }

  /** Another thread runs {@code write} later, so it must use only views and immutable values. */
  public static SnapshotContent content(Consumer<PartWriter> write) {
    return out -> write.accept(new PartWriter(new DataOutputStream(out)));
  }

  public static <V> SnapshotContent contentOf(List<V> values, Function<V, byte[]> encode) {
    return content(out -> out.writeAll(values, encode));
  }

  public static <V> SnapshotContent contentOf(CopyOnWriteTree.View<V> tree, Function<V, byte[]> encode) {
    return content(out -> CopyOnWriteTree.scan(tree, (key, value) -> {
      out.write(key, encode.apply(value));
      return true;
    }));
  }

  public <V> void writeAll(List<V> values, Function<V, byte[]> encode) {
    writeNumbers(values.size());
    values.forEach(value -> write(encode.apply(value)));
  }

  public void writeNumbers(long... numbers) {
    ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Long.BYTES);
    bytes.asLongBuffer().put(numbers);
    write(bytes.array());
  }

  public void write(byte[]... arrays) {
    try {
      for (byte[] bytes : arrays) {
        out.writeInt(bytes.length);
        out.write(bytes);
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
