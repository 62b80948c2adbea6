package io.flotilla.etcd.store;

import io.flotilla.codec.RecordCodec;
import io.flotilla.raft.machine.layers.LayeredRecords;
import io.flotilla.raft.machine.layers.MergedScan;
import io.flotilla.raft.machine.layers.RecordsView;
import io.flotilla.raft.machine.layers.Span;
import io.flotilla.raft.machine.meter.Amount;
import io.flotilla.raft.machine.meter.Meters;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * All changes that have not been swept. Only a request for a value reads one, so counts, compares and the sweep are
 * cheap.
 */
final class Versions {
  private static final RecordCodec<Version> VERSION = RecordCodec.of(Version.class);
  private static final RecordCodec<Logged> LOGGED = RecordCodec.of(Logged.class);
  /** An import stores versions beyond the store's own revision. */
  private static final Position AFTER_ALL = Position.startOf(Long.MAX_VALUE);

  /** A row of the log. */
  record Logged(byte[] key, Version version, Optional<Replaced> replaced) {}

  record Replaced(Position position, Version version) {}

  /** They count the rows of the index: the bytes of each version, and a key for each current one. */
  final Meters meters = new Meters(this::visitForMeters);

  private final LayeredRecords<byte[]> rows;
  private final NewestVersions newest;

  Versions(LayeredRecords<byte[]> rows, NewestVersions newest) {
    this.rows = rows;
    this.newest = newest;
  }

  // Reading

  /** The key's newest version before the position, which may be a deletion. */
  Entry find(byte[] key, Position at) {
    if (newest.covers(key)) {
      Entry cached = newest.find(key);
      if (cached.position().isBefore(at)) {
        return cached;
      }
    }
    Span span = Rows.indexBefore(key, at);
    byte[] recent = rows.firstKeyInTopLayer(span); // Older layers have only older versions, so the disk need not be read.
    return recent == null ? seek(key, span) : new Entry(key, Rows.positionInIndex(recent), Rows.versionOf(rows.get(recent)));
  }

  /** Whether {@link #find} needs no disk for the key's current version. */
  boolean findsInMemory(byte[] key, Position end) {
    return newest.covers(key) || isInTopLayer(key, end);
  }

  /** Whether {@link #find} and the value of its result need no disk. */
  boolean findsValueInMemory(byte[] key, Position at) {
    return isInTopLayer(key, at) || (newest.covers(key) && isAbsentAt(newest.find(key), at));
  }

  private static boolean isAbsentAt(Entry cached, Position at) {
    return !cached.exists() && cached.position().isBefore(at);
  }

  private boolean isInTopLayer(byte[] key, Position at) {
    return rows.firstKeyInTopLayer(Rows.indexBefore(key, at)) != null;
  }

  private Entry seek(byte[] key, Span span) {
    try (RecordsView<byte[]> view = rows.readAndCache(span)) {
      MergedScan<byte[]> scan = view.open(span, MergedScan.Direction.UP);
      return scan.key() == null ? Entry.absent(key) : entryAt(scan, key);
    }
  }

  /**
   * Offers each key of the index to the visitor, as {@link #find} would return it. So the visitor can bound its work
   * even among deleted keys. The other versions of a key cost no time.
   *
   * @return the key that the visitor has refused. Empty if it has taken all
   */
  Optional<byte[]> visit(KeySpan keys, Position at, NewestVersions.Visitor takes) {
    if (keys.isEmpty()) {
      return Optional.empty();
    }
    if (keys.isOneKey()) {
      return takes.test(find(keys.start(), at)) ? Optional.empty() : Optional.of(keys.start());
    }
    try (CachedScan cached = new CachedScan(keys, at, takes)) {
      Optional<byte[]> refused = newest.visit(keys, at, cached);
      return refused.isPresent() ? refused : newest.unknownOf(keys).flatMap(rest -> visitIndex(rest, at, rows::readAndCache, takes));
    }
  }

  /** Passes on the cached versions. For the keys that have changed since the position, it reads the index with one cursor. */
  private final class CachedScan implements NewestVersions.Visitor, AutoCloseable {
    private final KeySpan keys;
    private final Position at;
    private final NewestVersions.Visitor takes;
    /** Both are null until the first key has changed. */
    private RecordsView<byte[]> view;
    private MergedScan<byte[]> scan;

    CachedScan(KeySpan keys, Position at, NewestVersions.Visitor takes) {
      this.keys = keys;
      this.at = at;
      this.takes = takes;
    }

    @Override
    public boolean test(Entry cached) {
      return takes.test(cached.position().isBefore(at) ? cached : earlierVersionOf(cached.key()));
    }

    @Override
    public boolean takesCount(int count) {
      return takes.takesCount(count);
    }

    private Entry earlierVersionOf(byte[] key) {
      if (view == null) {
        Span span = Rows.index(keys.from(key));
        view = rows.readAndCache(span);
        scan = view.open(span, MergedScan.Direction.UP);
      }
      return skipTo(scan, key, at);
    }

    @Override
    public void close() {
      if (view != null) {
        view.close();
      }
    }
  }

  private Optional<byte[]> visitIndex(KeySpan keys, Position at, Function<Span, RecordsView<byte[]>> reader, Predicate<Entry> takes) {
    Span span = Rows.index(keys);
    try (RecordsView<byte[]> view = reader.apply(span)) {
      MergedScan<byte[]> scan = view.open(span, MergedScan.Direction.UP);
      while (scan.key() != null) {
        byte[] key = Rows.keyInIndex(scan.key());
        if (!takes.test(passKey(scan, key, at))) {
          return Optional.of(key);
        }
      }
      return Optional.empty();
    }
  }

  /** Moves the scan from the first row of this key to that of the next one. */
  private static Entry passKey(MergedScan<byte[]> scan, byte[] key, Position at) {
    byte[] row = scan.key();
    Entry entry = Rows.positionInIndex(row).isBefore(at) ? entryAt(scan, key) : skipTo(scan, key, at);
    scan.skipTo(Rows.afterKeyOf(row));
    return entry;
  }

  /** Moves the scan to the key's newest version before the position, or beyond its rows. */
  private static Entry skipTo(MergedScan<byte[]> scan, byte[] key, Position at) {
    Span earlier = Rows.indexBefore(key, at);
    scan.skipTo(earlier.start());
    return scan.key() != null && earlier.contains(scan.key()) ? entryAt(scan, key) : Entry.absent(key);
  }

  private static Entry entryAt(MergedScan<byte[]> scan, byte[] key) {
    return new Entry(key, Rows.positionInIndex(scan.key()), Rows.versionOf(scan.record()));
  }

  /** Gives the cache up to so many more keys. It must want some. */
  void growCache(long roomBytes, int maxKeys) {
    int[] learned = {0};
    newest.coverUpTo(visitIndex(newest.wanted(roomBytes).orElseThrow(), AFTER_ALL, rows::read, entry -> {
      boolean fits = learned[0]++ < maxKeys && newest.hasRoomFor(entry.key(), roomBytes);
      if (fits) {
        newest.learn(entry);
      }
      return fits;
    }));
  }

  private void visitForMeters(Span span, Meters.Visitor visitor) {
    try (RecordsView<byte[]> view = rows.read(span)) {
      byte[] lastKey = null;
      for (MergedScan<byte[]> scan = view.open(span, MergedScan.Direction.UP); scan.key() != null; scan.next()) {
        Entry entry = entryAt(scan, Rows.keyInIndex(scan.key()));
        // An earlier step may have passed the newer versions of the first key.
        boolean isNewest = lastKey == null ? isNewest(entry) : !Arrays.equals(lastKey, entry.key());
        if (!visitor.takes(scan.key(), new Amount(meteredBytesOf(entry), isNewest && entry.exists() ? 1 : 0), Meters.ROW_WORK_BYTES)) {
          return;
        }
        lastKey = entry.key();
      }
    }
  }

  private boolean isNewest(Entry entry) {
    return seek(entry.key(), Rows.index(KeySpan.only(entry.key()))).position().equals(entry.position());
  }

  Entry withValue(Entry entry) {
    return hasValue(entry) ? withValue(entry, rows.get(Rows.value(entry.position()))) : entry;
  }

  private static Entry withValue(Entry entry, byte[] value) {
    return new Entry(entry.key(), entry.position(), entry.version(), value);
  }

  /** Values lie in the order of their writes, so those of adjacent keys are all over the disk. */
  void addValues(List<Entry> entries) {
    List<byte[]> valueRows = entries.stream().filter(Versions::hasValue).map(entry -> Rows.value(entry.position())).toList();
    Iterator<byte[]> values = rows.getAll(valueRows).iterator();
    entries.replaceAll(entry -> hasValue(entry) ? withValue(entry, values.next()) : entry);
  }

  private static boolean hasValue(Entry entry) {
    return entry.version().valueBytes() > 0;
  }

  // Writing

  /** Adds a change. {@code previous} is what {@link #find} returns at its position. */
  void append(Entry entry, Entry previous) {
    store(entry);
    if (previous.exists()) {
      meter(previous, 0, -1);
    }
    Optional<Replaced> replaced = previous.exists()
        ? Optional.of(new Replaced(previous.position(), previous.version()))
        : Optional.empty();
    rows.put(Rows.log(entry.position()), LOGGED.encode(new Logged(entry.key(), entry.version(), replaced)));
  }

  /** Adds a version without a change in the log. */
  void store(Entry entry) {
    newest.onStored(entry);
    meter(entry, meteredBytesOf(entry), entry.exists() ? 1 : 0);
    rows.put(Rows.index(entry.key(), entry.position()), VERSION.encode(entry.version()));
    if (entry.value().length > 0) {
      rows.put(Rows.value(entry.position()), entry.value());
    }
  }

  /**
   * Removes what only a read before this change needs. Returns the bytes of the removed keys and values.
   *
   * @param isUnlisted whether the change has been through {@link #unlistPrevious} or {@link #dropPrevious}
   */
  long sweep(Change change, boolean isUnlisted) {
    rows.remove(Rows.log(change.entry().position()));
    boolean hasOnlyValue = isUnlisted && previousOfEarlierRevision(change).isPresent();
    long replacedBytes = change.previous().map(hasOnlyValue ? this::removeValue : this::remove).orElse(0L);
    return change.entry().exists() ? replacedBytes : replacedBytes + remove(change.entry());
  }

  /** Removes the version of an earlier revision that this change has replaced, but keeps the change. Returns its bytes. */
  long dropPrevious(Change change) {
    Entry entry = change.entry();
    Optional<Entry> previous = previousOfEarlierRevision(change);
    if (previous.isEmpty()) {
      return 0;
    }
    rows.put(Rows.log(entry.position()), LOGGED.encode(new Logged(entry.key(), entry.version(), Optional.empty())));
    return remove(previous.get());
  }

  /** Removes that version only from the index and the meters. The change still leads to its value. */
  void unlistPrevious(Change change) {
    previousOfEarlierRevision(change).ifPresent(this::unlist);
  }

  private static Optional<Entry> previousOfEarlierRevision(Change change) {
    return change.previous().filter(replaced -> replaced.modRevision() < change.entry().modRevision());
  }

  private long remove(Entry entry) {
    unlist(entry);
    return removeValue(entry);
  }

  private void unlist(Entry entry) {
    newest.onRemoved(entry);
    rows.remove(Rows.index(entry.key(), entry.position()));
    meter(entry, -meteredBytesOf(entry), 0);
  }

  private long removeValue(Entry entry) {
    if (entry.version().valueBytes() > 0) {
      rows.remove(Rows.value(entry.position()));
    }
    return entry.dataBytes();
  }

  /** A deletion at the floor outlives the compaction, so it must not keep a quota full. */
  private static long meteredBytesOf(Entry entry) {
    return entry.exists() ? entry.dataBytes() : 0;
  }

  private void meter(Entry entry, long bytes, long keys) {
    if (!meters.isEmpty()) {
      meters.add(Rows.index(entry.key(), entry.position()), bytes, keys);
    }
  }

  boolean isMetered(Entry entry) {
    return meters.covers(Rows.index(entry.key(), entry.position()));
  }
}
