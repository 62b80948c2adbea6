package io.flotilla.raft.machine.layers;

import io.flotilla.codec.MalformedException;
import io.flotilla.persistence.CompactionStep;
import io.flotilla.persistence.CorruptedDataException;
import io.flotilla.persistence.RecordDatabase;
import io.flotilla.persistence.RecordDatabases;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.raft.machine.Spilling;
import java.io.IOError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What lies below the top layer of {@link LayeredRecords}: the frozen trees, and the database. The state machine's thread reads and
 * freezes, while the snapshot's thread spills. Until a tree is dropped, it hides all that its spill has written. So a spill
 * never changes what a read finds, even if it fails.
 */
final class DiskRecords<V> {
  /**
   * The layers at one moment.
   *
   * @param frozen the newest first
   * @param database empty until the first spill has created it
   */
  record Below<V>(List<Layer<V>> frozen, Optional<RecordDatabase> database) {
    /** The frozen layers, with this one in front. */
    List<Layer<V>> under(Layer<V> newest) {
      return frozen.isEmpty() ? List.of(newest) : Stream.concat(Stream.of(newest), frozen.stream()).toList();
    }

    long frozenBytes() {
      long bytes = 0;
      for (Layer<V> layer : frozen) {
        bytes += layer.sizeBytes();
      }
      return bytes;
    }
  }

  private final RecordForm<V> form;
  /** Held while trees are written. */
  private final Lock writing = new ReentrantLock();
  private volatile Below<V> below;
  private boolean isClosed;

  DiskRecords(RecordForm<V> form, Optional<RecordDatabase> database) {
    this.form = form;
    below = new Below<>(List.of(), database);
  }

  Below<V> below() {
    return below;
  }

  /** The record of the key, or the marker. */
  V get(byte[] key) {
    Below<V> now = below;
    V frozen = findIn(now.frozen, key);
    return frozen != null ? frozen : entryOf(now.database.isPresent() ? now.database.get().get(key) : null);
  }

  /** The same for many keys, of which {@code top} may have newer entries. */
  List<V> getAll(Layer<V> top, List<byte[]> keys) {
    Below<V> now = below;
    List<Layer<V>> layers = now.under(top);
    List<V> entries = new ArrayList<>(keys.size());
    List<byte[]> missing = new ArrayList<>();
    for (byte[] key : keys) {
      entries.add(findIn(layers, key));
      if (entries.getLast() == null) {
        missing.add(key);
      }
    }
    byte[][] stored = now.database.map(database -> database.getAll(missing)).orElseGet(() -> new byte[missing.size()][]);
    Iterator<byte[]> next = Arrays.asList(stored).iterator();
    entries.replaceAll(entry -> entry != null ? entry : entryOf(next.next()));
    return entries;
  }

  private static <V> V findIn(List<Layer<V>> layers, byte[] key) {
    for (Layer<V> layer : layers) {
      V entry = layer.find(key);
      if (entry != null) {
        return entry;
      }
    }
    return null;
  }

  private V entryOf(byte[] stored) {
    return stored == null ? form.marker() : decode(form, stored);
  }

  static <V> V decode(RecordForm<V> form, byte[] stored) {
    try {
      return form.decode(stored);
    } catch (MalformedException e) {
      throw new IOError(new CorruptedDataException("A record on disk is malformed: " + e.getMessage()));
    }
  }

  /** The layer must not change afterwards. The spill also writes the layers whose own spills have failed. */
  synchronized Spilling.Spill freeze(Layer<V> layer, RecordDatabases databases) {
    below = new Below<>(below.under(layer), below.database);
    List<Layer<V>> layers = below.frozen;
    return new Spilling.Spill() {
      @Override
      public SnapshotFiles write() throws IOException {
        return spill(layers, databases, Optional.empty());
      }

      @Override
      public Spilling.Spill compacting(Consumer<CompactionStep> listener) {
        return () -> spill(layers, databases, Optional.of(listener));
      }
    };
  }

  private SnapshotFiles spill(List<Layer<V>> layers, RecordDatabases databases, Optional<Consumer<CompactionStep>> compaction)
      throws IOException {
    writing.lock();
    try {
      if (below.frozen.isEmpty() || !below.frozen.getFirst().equals(layers.getFirst())) {
        throw new IOException("later changes had to be written before this snapshot could begin");
      }
      RecordDatabase database = write(layers, databases);
      if (compaction.isPresent()) {
        compaction.get().accept(database.compact());
      }
      SnapshotFiles files = database.checkpoint();
      drop(layers);
      return files;
    } finally {
      writing.unlock();
    }
  }

  /** See {@link Spilling#spillNow}. The layer must not change afterwards. */
  void spillNow(Layer<V> layer, RecordDatabases databases) throws IOException {
    writing.lock();
    try {
      Spilling.Spill _ = freeze(layer, databases);
      List<Layer<V>> layers = below.frozen;
      RecordDatabase _ = write(layers, databases);
      drop(layers);
    } finally {
      writing.unlock();
    }
  }

  private RecordDatabase write(List<Layer<V>> layers, RecordDatabases databases) throws IOException {
    RecordDatabase database = below.database.isPresent() ? below.database.get() : use(databases.create());
    for (Layer<V> layer : layers.reversed()) {
      write(layer, database);
    }
    return database;
  }

  private synchronized RecordDatabase use(RecordDatabase created) throws IOException {
    if (isClosed) {
      created.close();
      throw new IOException("the replica has stopped, or has replaced its state");
    }
    below = new Below<>(below.frozen, Optional.of(created));
    return created;
  }

  private void write(Layer<V> layer, RecordDatabase database) throws IOException {
    for (Span span : layer.cleared().spans()) {
      database.clear(span.start(), span.end());
    }
    database.writeSorted(layer.changes());
  }

  private synchronized void drop(List<Layer<V>> written) {
    below = new Below<>(below.frozen.stream().filter(layer -> !written.contains(layer)).toList(), below.database);
  }

  /** A spill in progress fails. */
  void close() {
    synchronized (this) {
      isClosed = true;
    }
    below.database.ifPresent(RecordDatabase::close);
  }
}
