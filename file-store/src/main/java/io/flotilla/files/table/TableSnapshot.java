package io.flotilla.files.table;

import io.flotilla.codec.RecordCodec;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.SnapshotParts;
import java.io.IOException;
import java.io.InputStream;

/** The format of Raft's snapshot of the table: the rows of each collection in the order of their keys, and then {@link End}. */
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

  record End(TableReply.Nodes nodes, long lastChunkId, long lastFolderId, long objects, long objectBytes) implements Item {}

  private TableSnapshot() {}

  static SnapshotContent contentOf(Table table) {
    return new SnapshotParts<>(Item.CODEC)
        .addAll(table.names.entries.view(), NameRow::new)
        .addAll(table.chunks.chunks.view(), (_, chunk) -> new ChunkRow(chunk))
        .addAll(table.chunks.pieces.view(), PieceRow::new)
        .addAll(table.buckets.rows.view(), BucketRow::new)
        .addAll(table.uploads.open.view(), UploadRow::new)
        .addAll(table.uploads.parts.view(), PartRow::new)
        .addAll(table.uploads.completed.view(), CompletionRow::new)
        .addAll(table.snapshots.running.view(), (_, snapshot) -> new SnapshotRow(snapshot))
        .addAll(table.snapshots.outcomes.view(), OutcomeRow::new)
        .addAll(table.receipts.rows.view(), ReceiptRow::new)
        .endWith(new End(table.nodes, table.chunks.lastId, table.names.lastFolderId, table.names.objects, table.names.objectBytes));
  }

  /** Fills an empty table. */
  static void read(InputStream content, Table table) throws IOException {
    SnapshotParts.Reader<Item> items = new SnapshotParts.Reader<>(Item.CODEC, content);
    while (true) {
      switch (items.next()) {
        case NameRow(var key, var entry)            -> table.names.entries.put(key, entry);
        case ChunkRow(var chunk)                    -> table.chunks.store(chunk);
        case PieceRow(var key, var piece)           -> table.chunks.pieces.put(key, piece);
        case BucketRow(var key, var bucket)         -> table.buckets.rows.put(key, bucket);
        case UploadRow(var key, var upload)         -> table.uploads.open.put(key, upload);
        case PartRow(var key, var part)             -> table.uploads.parts.put(key, part);
        case CompletionRow(var key, var completion) -> table.uploads.completed.put(key, completion);
        case SnapshotRow(var snapshot)              -> table.snapshots.keep(snapshot);
        case OutcomeRow(var key, var outcome)       -> table.snapshots.outcomes.put(key, outcome);
        case ReceiptRow(var key, var receipt)       -> table.receipts.rows.put(key, receipt);
        case End end -> {
          items.verify("the file store's table");
          table.nodes = end.nodes;
          table.chunks.lastId = end.lastChunkId;
          table.names.lastFolderId = end.lastFolderId;
          table.names.objects = end.objects;
          table.names.objectBytes = end.objectBytes;
          return;
        }
      }
    }
  }
}
