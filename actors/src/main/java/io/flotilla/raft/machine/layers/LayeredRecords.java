package io.flotilla.raft.machine.layers;

import io.flotilla.persistence.KeyCursor;
import io.flotilla.persistence.RecordDatabase;
import io.flotilla.persistence.RecordDatabases;
import io.flotilla.raft.machine.CopyOnWriteTree;
import io.flotilla.raft.machine.Spilling;
import io.flotilla.raft.machine.StateParts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A sorted map from keys to records. At first they are all in one {@link Layer} in memory. From the first {@link #freeze} on,
 * that layer has only the latest changes, above {@link DiskRecords}. No result depends on where the records are. Only one thread
 * may use it. Methods return null for a missing record, because an allocation in each of them would cost time.
 */
public final class LayeredRecords<V> {
  private record Found<V>(byte[] key, V entry) {}

  private final RecordForm<V> form;
  private final Gaps gaps = new Gaps();
  private final Gaps databaseGaps = new Gaps();
  private Layer<V> top;
  private Optional<DiskRecords<V>> disk = Optional.empty();
  /** The latest read below the top layer, or null. A write first reads its key, and need not use the disk twice. */
  private Found<V> latestBelow;
  private boolean hasSpilledWithoutSnapshot;

  public LayeredRecords(RecordForm<V> form) {
    this.form = form;
    top = new Layer<>(form);
  }

  public boolean isOnDisk() {
    return disk.isPresent();
  }

  /** Whether a frozen layer is on its way to the disk. */
  public boolean isSpilling() {
    return isOnDisk() && !below().frozen().isEmpty();
  }

  // Single keys

  public V get(byte[] key) {
    V inMemory = top.find(key);
    V entry = inMemory == null ? below(key) : inMemory;
    return form.isMarker(entry) ? null : entry;
  }

  /** What {@link #get} returns for each key. Their reads of the disk may overlap. */
  public List<V> getAll(List<byte[]> keys) {
    return disk.isEmpty() ? keys.stream().map(this::get).toList()
        : disk.get().getAll(top, keys).stream().map(entry -> form.isMarker(entry) ? null : entry).toList();
  }

  private V below(byte[] key) {
    if (disk.isEmpty()) {
      return form.marker();
    }
    if (latestBelow == null || !Arrays.equals(latestBelow.key, key)) {
      latestBelow = new Found<>(key, disk.get().get(key));
    }
    return latestBelow.entry;
  }

  /** Sets the record of the key, without a read. The caller must not change either of them afterwards. */
  public void put(byte[] key, V record) {
    V _ = setEntry(key, record);
  }

  public void remove(byte[] key) {
    V _ = top.set(key, deletion());
  }

  /** The entry that deletes a key: the marker, or null if there is only one layer. */
  public V deletion() {
    return isOnDisk() ? form.marker() : null;
  }

  /** The key's entry in the top layer. With {@link #setEntry}, a caller can undo a change. */
  public V entryOf(byte[] key) {
    return top.tree().get(key);
  }

  /** Sets the key's entry in the top layer, or removes it if {@code entry} is null. Returns the former one. */
  public V setEntry(byte[] key, V entry) {
    if (entry == null || !form.isMarker(entry)) { // Without its entry, the key may show an older record.
      gaps.onRecord(key);
    }
    return top.set(key, entry);
  }

  // Spans

  /** The span's first key in the top layer, unless that key is deleted. Otherwise null. Older layers may have lower keys. */
  public byte[] firstKeyInTopLayer(Span span) {
    KeyCursor<V> cursor = top.tree().cursor();
    cursor.seek(span.start());
    return cursor.key() != null && span.contains(cursor.key()) && !form.isMarker(cursor.value()) ? cursor.key() : null;
  }

  /** Whether the span has more than so many entries in the top layer. The markers of deleted keys count too. */
  public boolean exceedsInTopLayer(Span span, int entries) {
    int[] count = {0};
    top.tree().scan(span.start(), (key, _) -> span.contains(key) && count[0]++ < entries);
    return count[0] > entries;
  }

  /** Deletes all records of the span. The time depends only on those in the top layer. */
  public void clear(Span span) {
    top.clear(span, isOnDisk());
  }

  /** Reads the span. Nothing may change until the view is closed. What it reads from the disk does not displace the cache. */
  public RecordsView<V> read(Span span) {
    return currentView(database -> database.read(span.start(), span.end()));
  }

  /** The same for records that will be needed again, such as those of an index. */
  public RecordsView<V> readAndCache(Span span) {
    return currentView(database -> database.readAndCache(span.start(), span.end()));
  }

  /** Reads only the top layer, for a caller that knows that older layers have nothing in its span. */
  public RecordsView<V> readTopLayer() {
    return new RecordsView<>(form, List.of(top), Optional.empty(), ViewGaps.ofItsOwn());
  }

  /** A view of the span that later writes do not change. Takes constant time. */
  public RecordsView<V> keep(Span span) {
    DiskRecords.Below<V> below = below();
    return new RecordsView<>(form, below.under(top.copy()), below.database().map(database -> database.read(span.start(), span.end())),
        ViewGaps.ofItsOwn());
  }

  /**
   * Offers the span to a consistency check. Until that ends, the current layers stay in memory, and the current files on
   * the disk. Offer this part last, because it takes longest.
   */
  public void offerForCheck(StateParts parts, String name, Span span) {
    RecordsView<V> view = keep(span);
    parts.afterwards(view::close);
    parts.add(name, view.contentOf(span));
  }

  private RecordsView<V> currentView(Function<RecordDatabase, RecordDatabase.Reader> reader) {
    DiskRecords.Below<V> below = below();
    return new RecordsView<>(form, below.under(top), below.database().map(reader),
        new ViewGaps(gaps, databaseGaps, below.frozen().isEmpty()));
  }

  private DiskRecords.Below<V> below() {
    return disk.isPresent() ? disk.get().below() : new DiskRecords.Below<>(List.of(), Optional.empty());
  }

  /** Estimates the span from the trees and the list of files, in no particular order. A key may count in several layers. */
  public List<RecordDatabase.Part> estimate(Span span) {
    DiskRecords.Below<V> below = below();
    List<RecordDatabase.Part> parts = new ArrayList<>();
    List<Span> visible = List.of(span);
    for (Layer<V> layer : below.under(top)) {
      visible.forEach(part -> parts.addAll(layer.estimate(part)));
      visible = layer.cleared().cutOutOf(visible);
    }
    for (Span part : visible) {
      below.database().ifPresent(database -> parts.addAll(database.parts(part.start(), part.end())));
    }
    return parts;
  }

  // Snapshots

  /** All records, unless they are on disk. Another thread may use the result. */
  public CopyOnWriteTree.View<V> allInMemory() {
    return top.tree().view();
  }

  /** See {@link Spilling#freeze}. */
  public Spilling.Spill freeze(RecordDatabases databases) {
    disk = disk.or(() -> Optional.of(new DiskRecords<>(form, Optional.empty())));
    hasSpilledWithoutSnapshot = false;
    return disk.orElseThrow().freeze(takeTop(), databases);
  }

  /** See {@link Spilling#spillNow}. */
  public void spillNow(RecordDatabases databases) throws IOException {
    hasSpilledWithoutSnapshot = true;
    disk.orElseThrow().spillNow(takeTop(), databases);
  }

  private Layer<V> takeTop() {
    Layer<V> taken = top;
    for (Span gap : databaseGaps.spans()) {
      taken.forEachRecord(gap, databaseGaps::onRecord);
    }
    top = new Layer<>(form);
    latestBelow = null;
    return taken;
  }

  /** Gives an empty map the database of a snapshot. */
  public void open(RecordDatabase database) {
    disk = Optional.of(new DiskRecords<>(form, Optional.of(database)));
  }

  public void close() {
    disk.ifPresent(DiskRecords::close);
  }

  // Sizes

  public Spilling.Usage usage(boolean maySpill) {
    DiskRecords.Below<V> below = below();
    return new Spilling.Usage(maySpill, isOnDisk(), top.sizeBytes(), below.frozenBytes(),
        below.database().map(RecordDatabase::sizeBytes).orElse(0L), hasSpilledWithoutSnapshot || !top.cleared().spans().isEmpty());
  }

  /** The memory of all layers. */
  public long sizeBytes() {
    return top.sizeBytes() + (isOnDisk() ? below().frozenBytes() : 0);
  }
}
