package io.flotilla.raft.machine;

import io.flotilla.codec.MalformedException;
import io.flotilla.codec.RecordCodec;
import io.flotilla.persistence.SnapshotContent;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * A snapshot that consists of records: each with its length as four bytes, and then a CRC-32C of all that. The entries of a tree
 * come in the order of their keys, so equal states give equal bytes. A reader must recognise the last part by its type.
 */
public final class SnapshotParts<P> {
  private static final int BUFFER_BYTES = 64 * 1024;

  private final RecordCodec<P> codec;
  private final List<Consumer<DataOutputStream>> trees = new ArrayList<>();

  public SnapshotParts(RecordCodec<P> codec) {
    this.codec = codec;
  }

  public <V> SnapshotParts<P> addAll(CopyOnWriteTree.View<V> view, BiFunction<byte[], V, P> partOf) {
    return addAll(view, new byte[0], _ -> true, partOf);
  }

  /** The same for the entries from this key on, up to the first one that is not wanted. */
  public <V> SnapshotParts<P> addAll(CopyOnWriteTree.View<V> view, byte[] from, Predicate<byte[]> isWanted,
      BiFunction<byte[], V, P> partOf) {
    trees.add(out -> CopyOnWriteTree.scan(view, from, (key, value) -> {
      boolean continues = isWanted.test(key);
      if (continues) {
        writeUnchecked(out, partOf.apply(key, value));
      }
      return continues;
    }));
    return this;
  }

  public SnapshotParts<P> add(P part) {
    trees.add(out -> writeUnchecked(out, part));
    return this;
  }

  public SnapshotContent endWith(P last) {
    return add(last).content();
  }

  /** The parts so far. Without a last part, they can be compared, but not read. */
  public SnapshotContent content() {
    return target -> {
      CRC32C checksum = new CRC32C();
      DataOutputStream out = new DataOutputStream(new CheckedOutputStream(new BufferedOutputStream(target, BUFFER_BYTES), checksum));
      try {
        trees.forEach(tree -> tree.accept(out));
      } catch (UncheckedIOException wrapped) {
        throw wrapped.getCause();
      }
      out.writeInt((int) checksum.getValue());
      out.flush();
    };
  }

  private void writeUnchecked(DataOutputStream out, P part) {
    try {
      write(out, part);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private void write(DataOutputStream out, P part) throws IOException {
    byte[] bytes = codec.encode(part);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  /** Reads the parts of one snapshot. */
  public static final class Reader<P> {
    private final RecordCodec<P> codec;
    private final CRC32C checksum = new CRC32C();
    private final DataInputStream in;

    public Reader(RecordCodec<P> codec, InputStream content) {
      this.codec = codec;
      in = new DataInputStream(new CheckedInputStream(new BufferedInputStream(content, BUFFER_BYTES), checksum));
    }

    public P next() throws IOException {
      return codec.decode(in.readNBytes(Math.max(0, in.readInt())));
    }

    /** Call this after the last part. {@code state} completes the words "the snapshot of". */
    public void verify(String state) throws IOException {
      if ((int) checksum.getValue() != in.readInt()) {
        throw new MalformedException("the snapshot of %s has a wrong checksum".formatted(state));
      }
    }
  }
}
