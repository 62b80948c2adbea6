package io.flotilla.files.namespace;

import io.flotilla.raft.machine.SnapshotParts;
import io.flotilla.raft.machine.layers.MergedScan;
import io.flotilla.raft.machine.layers.RecordsView;
import io.flotilla.raft.machine.layers.Span;
import java.util.Arrays;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;

/** One collection of a {@link RowStore} at an earlier moment. It can only be read. */
record KeptRows<V>(RecordsView<byte[]> view, byte letter, Function<byte[], V> decode) implements RowMap<V> {
  @Override
  public V get(byte[] key) {
    byte[] whole = KeyBytes.join(new byte[] {letter}, key);
    MergedScan<byte[]> scan = view.open(new Span(whole, KeyBytes.after(whole)), MergedScan.Direction.UP);
    return scan.key() == null ? null : decode.apply(scan.record());
  }

  @Override
  public void scan(byte[] from, BiPredicate<byte[], V> visitor) {
    view.scan(new Span(KeyBytes.join(new byte[] {letter}, from), new byte[] {(byte) (letter + 1)}), MergedScan.Direction.UP,
        (key, stored) -> visitor.test(Arrays.copyOfRange(key, 1, key.length), decode.apply(stored)));
  }

  @Override
  public V put(byte[] key, V value) {
    throw new UnsupportedOperationException();
  }

  @Override
  public V remove(byte[] key) {
    throw new UnsupportedOperationException();
  }

  @Override
  public <P> void addTo(SnapshotParts<P> snapshot, BiFunction<byte[], V, P> partOf) {
    throw new UnsupportedOperationException();
  }
}
