package io.flotilla.files.namespace;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.persistence.SnapshotFiles;
import io.flotilla.raft.machine.SnapshotParts;
import io.flotilla.raft.machine.meter.Readings;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.SortedMap;

/** The format of Raft's snapshot of the namespace: the rows of each collection in the order of their keys, and then {@link End}. */
final class TableSnapshot {

  sealed interface Item {
    RecordCodec<Item> CODEC = RecordCodec.of(Item.class);
  }

  record NameRow(byte[] key, byte[] entry) implements Item {}

  record ChunkRow(Chunk chunk) implements Item {}

  record PieceRow(byte[] key, Chunks.LivePiece piece) implements Item {}

  record BucketRow(byte[] key, Buckets.StoredBucket bucket) implements Item {}

  record UploadRow(byte[] key, Uploads.Upload upload) implements Item {}

  record PartRow(byte[] key, Uploads.Part part) implements Item {}

  record CompletionRow(byte[] key, Uploads.Completion completion) implements Item {}

  record SnapshotRow(Snapshots.Running snapshot) implements Item {}

  record OutcomeRow(byte[] key, Snapshots.Outcome outcome) implements Item {}

  record ReceiptRow(byte[] key, Receipts.Receipt receipt) implements Item {}

  @Since(3)
  record AttemptRow(byte[] key, Attempts.Outcome outcome) implements Item {}

  @Since(3)
  record SettingRow(byte[] key, BucketSetting setting) implements Item {}

  @Since(3)
  record HistoryRow(byte[] key, byte[] entry) implements Item {}

  @Since(3)
  record VersionRow(byte[] key, History.KeptVersion version) implements Item {}

  @Since(3)
  record UploadTraitsRow(byte[] key, UploadTraits traits) implements Item {}

  @Since(3)
  record AbandonedRow(byte[] key, Uploads.Abandoned abandoned) implements Item {}

  @Since(3)
  record PassRow(byte[] key, Expirations.Pass pass) implements Item {}

  @Since(3)
  record ClocksItem(Calendar.Clocks clocks) implements Item {}

  @Since(3)
  record PinRow(byte[] key, BackupPins.BackupPin pin) implements Item {}

  @Since(3)
  record LoadRow(byte[] key, BucketLoads.BucketLoad load) implements Item {}

  @Since(BucketLoads.LEVEL_THAT_DISCARDS)
  record DiscardRow(byte[] key, BucketLoads.Discard discard) implements Item {}

  @Since(3)
  record NoteRow(byte[] key, BucketLoads.PieceNote note) implements Item {}

  @Since(3)
  record IndexShift(long shift) implements Item {}

  @Since(6)
  record MetersItem(Readings readings) implements Item {}

  /** Stands for all rows of the {@link RowStore}, which are in the snapshot's files. */
  @Since(3)
  record RowsInFiles(SortedMap<String, Rows.Totals> totals) implements Item {}

  record End(NamespaceReply.Nodes nodes, long lastChunkId, long lastFolderId, long objects, long objectBytes) implements Item {}

  private TableSnapshot() {}

  static SnapshotContent contentOf(Namespace namespace) {
    SnapshotParts<Item> items = new SnapshotParts<>(Item.CODEC);
    Versions versions = namespace.versions;
    versions.current.entries.addTo(items, NameRow::new);
    namespace.chunks.chunks.addTo(items, (_, chunk) -> new ChunkRow(chunk));
    namespace.chunks.pieces.addTo(items, PieceRow::new);
    namespace.buckets.rows.addTo(items, BucketRow::new);
    namespace.uploads.open.addTo(items, UploadRow::new);
    namespace.uploads.parts.addTo(items, PartRow::new);
    namespace.uploads.completed.addTo(items, CompletionRow::new);
    namespace.snapshots.running.addTo(items, (_, snapshot) -> new SnapshotRow(snapshot));
    namespace.snapshots.outcomes.addTo(items, OutcomeRow::new);
    namespace.receipts.rows.addTo(items, ReceiptRow::new);
    namespace.attempts.rows.addTo(items, AttemptRow::new);
    namespace.settings.rows.addTo(items, SettingRow::new);
    versions.history.keys.entries.addTo(items, HistoryRow::new);
    versions.history.rows.addTo(items, VersionRow::new);
    namespace.uploads.traits.addTo(items, UploadTraitsRow::new);
    namespace.uploads.abandoned.addTo(items, AbandonedRow::new);
    namespace.expirations.passes.addTo(items, PassRow::new);
    namespace.pins.rows.addTo(items, PinRow::new);
    namespace.loads.rows.addTo(items, LoadRow::new);
    namespace.loads.discards.addTo(items, DiscardRow::new);
    namespace.loads.notes.addTo(items, NoteRow::new);
    if (namespace.loads.indexShift != 0) {
      items.add(new IndexShift(namespace.loads.indexShift));
    }
    if (!namespace.calendar.clocks().equals(Calendar.Clocks.NONE)) {
      items.add(new ClocksItem(namespace.calendar.clocks()));
    }
    namespace.meters.meters.ifUsed().map(MetersItem::new).ifPresent(items::add);
    if (namespace.store.records.isOnDisk()) {
      items.add(new RowsInFiles(namespace.store.totals()));
    }
    return items.endWith(new End(namespace.nodes, namespace.chunks.lastId, namespace.ids.last, versions.objects,
        versions.objectBytes));
  }

  /** Fills an empty namespace. */
  static void read(InputStream content, Optional<SnapshotFiles> files, Namespace namespace) throws IOException {
    Versions versions = namespace.versions;
    SnapshotParts.Reader<Item> items = new SnapshotParts.Reader<>(Item.CODEC, content);
    while (true) {
      switch (items.next()) {
        case NameRow(var key, var entry)            -> versions.current.putEntry(key, entry);
        case ChunkRow(var chunk)                    -> namespace.chunks.store(chunk);
        case PieceRow(var key, var piece)           -> namespace.chunks.pieces.put(key, piece);
        case BucketRow(var key, var bucket)         -> namespace.buckets.keep(key, bucket);
        case UploadRow(var key, var upload)         -> namespace.uploads.open.put(key, upload);
        case PartRow(var key, var part)             -> namespace.uploads.parts.put(key, part);
        case CompletionRow(var key, var completion) -> namespace.uploads.completed.put(key, completion);
        case SnapshotRow(var snapshot)              -> namespace.snapshots.keep(snapshot);
        case OutcomeRow(var key, var outcome)       -> namespace.snapshots.outcomes.put(key, outcome);
        case ReceiptRow(var key, var receipt)       -> namespace.receipts.rows.put(key, receipt);
        case AttemptRow(var key, var outcome)       -> namespace.attempts.rows.put(key, outcome);
        case SettingRow(var key, var setting)       -> namespace.settings.rows.put(key, setting);
        case HistoryRow(var key, var entry)         -> versions.history.keys.putEntry(key, entry);
        case VersionRow(var key, var version)       -> versions.history.rows.put(key, version);
        case UploadTraitsRow(var key, var traits)   -> namespace.uploads.traits.put(key, traits);
        case AbandonedRow(var key, var abandoned)   -> namespace.uploads.abandoned.put(key, abandoned);
        case PassRow(var key, var pass)             -> namespace.expirations.passes.put(key, pass);
        case PinRow(var key, var pin)               -> namespace.pins.rows.put(key, pin);
        case LoadRow(var key, var load)             -> namespace.loads.keep(KeyBytes.text(key), load);
        case DiscardRow(var key, var discard)       -> namespace.loads.discards.put(key, discard);
        case NoteRow(var key, var note)             -> namespace.loads.notes.put(key, note);
        case IndexShift(long shift)                 -> namespace.loads.indexShift = shift;
        case ClocksItem(var clocks)                 -> namespace.calendar.use(clocks);
        case MetersItem(var readings)               -> namespace.meters.meters.restore(readings);
        case RowsInFiles(var totals) -> namespace.store.open(
            files.orElseThrow(() -> new IOException("the snapshot of the namespace lacks its files")).open(), totals);
        case End end -> {
          items.verify("the file store's namespace");
          namespace.nodes = end.nodes;
          namespace.chunks.lastId = end.lastChunkId;
          namespace.ids.last = end.lastFolderId;
          versions.objects = end.objects;
          versions.objectBytes = end.objectBytes;
          return;
        }
      }
    }
  }
}
