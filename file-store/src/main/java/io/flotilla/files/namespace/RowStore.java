package io.flotilla.files.namespace;

import io.flotilla.codec.RecordCodec;
import io.flotilla.persistence.RecordDatabase;
import io.flotilla.raft.machine.SnapshotParts;
import io.flotilla.raft.machine.layers.BytesForm;
import io.flotilla.raft.machine.layers.LayeredRecords;
import io.flotilla.raft.machine.layers.MergedScan;
import io.flotilla.raft.machine.layers.RecordsView;
import io.flotilla.raft.machine.layers.Span;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * The collections that grow with the number of objects. They share one sorted map, which spills to the disk. There, the
 * key of a row begins with the letter of its collection, and that of a deadline with the capital letter. The letters are a
 * part of the stored format.
 */
final class RowStore {
  static final Span ALL = new Span(new byte[] {'A'}, new byte[] {'z' + 1});

  final LayeredRecords<byte[]> records = new LayeredRecords<>(new BytesForm());

  private final SortedMap<Character, Rows<?>> collections = new TreeMap<>();
  /** One command or query may seek a thousand times, and a new view costs much more than a seek. */
  private final Map<Byte, RecordsView<byte[]>> views = new HashMap<>();

  /** Present in a store that only shows an earlier moment of another one. */
  private final Optional<RecordsView<byte[]>> kept;

  RowStore() {
    this(Optional.empty());
  }

  private RowStore(Optional<RecordsView<byte[]>> kept) {
    this.kept = kept;
  }

  /** A store that shows this moment, and cannot change. Create its collections, and then {@link #restore} their totals. */
  RowStore keep() {
    return new RowStore(Optional.of(records.keep(ALL)));
  }

  void closeKept() {
    kept.ifPresent(RecordsView::close);
  }

  /** See {@link Rows} for the two functions. */
  <V> Rows<V> newRows(char letter, RecordCodec<V> codec, ToLongFunction<V> bytesOf, ToLongFunction<V> deadlineOf) {
    return add(letter, section(letter, codec::encode, codec::decodeTrusted), bytesOf, deadlineOf);
  }

  <V> Rows<V> newRows(char letter, RecordCodec<V> codec) {
    return newRows(letter, codec, _ -> 0, _ -> Rows.NEVER);
  }

  Rows<byte[]> newBytes(char letter, ToLongFunction<byte[]> bytesOf) {
    return add(letter, plain(letter), bytesOf, _ -> Rows.NEVER);
  }

  private <V> Rows<V> add(char letter, RowMap<V> values, ToLongFunction<V> bytesOf, ToLongFunction<V> deadlineOf) {
    Rows<V> rows = new Rows<>(values, plain(Character.toUpperCase(letter)), bytesOf, deadlineOf);
    collections.put(letter, rows);
    return rows;
  }

  private RowMap<byte[]> plain(char letter) {
    return section(letter, Function.identity(), Function.identity());
  }

  private <V> RowMap<V> section(char letter, Function<V, byte[]> encode, Function<byte[], V> decode) {
    return kept.isPresent() ? new KeptRows<>(kept.get(), (byte) letter, decode) : new Section<>(letter, encode, decode);
  }

  /** Call this after each command and query. Otherwise a scan would miss what a spill has moved meanwhile. */
  void closeViews() {
    views.values().forEach(RecordsView::close);
    views.clear();
  }

  /** What a snapshot with files cannot count again without reading them. */
  SortedMap<String, Rows.Totals> totals() {
    SortedMap<String, Rows.Totals> totals = new TreeMap<>();
    collections.forEach((letter, rows) -> totals.put(letter.toString(), rows.totals()));
    return totals;
  }

  void open(RecordDatabase database, SortedMap<String, Rows.Totals> totals) {
    records.open(database);
    restore(totals);
  }

  void restore(SortedMap<String, Rows.Totals> totals) {
    collections.forEach((letter, rows) -> Optional.ofNullable(totals.get(letter.toString())).ifPresent(rows::restore));
  }

  private final class Section<V> implements RowMap<V> {
    private final byte[] prefix;
    private final Span all;
    private final Function<V, byte[]> encode;
    private final Function<byte[], V> decode;

    Section(char letter, Function<V, byte[]> encode, Function<byte[], V> decode) {
      this.prefix = new byte[] {(byte) letter};
      this.all = new Span(prefix, new byte[] {(byte) (letter + 1)});
      this.encode = encode;
      this.decode = decode;
    }

    @Override
    public V get(byte[] key) {
      byte[] stored = records.get(KeyBytes.join(prefix, key));
      return stored == null ? null : decode.apply(stored);
    }

    @Override
    public V put(byte[] key, V value) {
      V former = get(key);
      records.put(KeyBytes.join(prefix, key), encode.apply(value));
      return former;
    }

    @Override
    public V remove(byte[] key) {
      V former = get(key);
      if (former != null) {
        records.remove(KeyBytes.join(prefix, key));
      }
      return former;
    }

    @Override
    public void scan(byte[] from, BiPredicate<byte[], V> visitor) {
      if (records.isSpilling()) {
        closeViews(); // Each seek of an older view would pass over the rows that the spill has written since it was opened.
      }
      MergedScan<byte[]> scan =
          views.computeIfAbsent(prefix[0], _ -> records.readAndCache(all))
              .open(all.from(KeyBytes.join(prefix, from)), MergedScan.Direction.UP);
      while (scan.key() != null && visitor.test(withoutLetter(scan.key()), decode.apply(scan.record()))) {
        scan.next();
      }
    }

    @Override
    public <P> void addTo(SnapshotParts<P> snapshot, BiFunction<byte[], V, P> partOf) {
      if (!records.isOnDisk()) {
        snapshot.addAll(records.allInMemory(), all.start(), all::contains,
            (key, stored) -> partOf.apply(withoutLetter(key), decode.apply(stored)));
      }
    }

    private static byte[] withoutLetter(byte[] key) {
      return Arrays.copyOfRange(key, 1, key.length);
    }
  }
}
