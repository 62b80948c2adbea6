package io.flotilla.files.namespace;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.SnapshotParts;
import java.io.IOException;
import java.io.InputStream;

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

  record End(TableReply.Nodes nodes, long lastChunkId, long lastFolderId, long objects, long objectBytes) implements Item {}

  private TableSnapshot() {}

  static SnapshotContent contentOf(Namespace namespace) {
    return new SnapshotParts<>(Item.CODEC)
        .addAll(namespace.names.entries.view(), NameRow::new)
        .addAll(namespace.chunks.chunks.view(), (_, chunk) -> new ChunkRow(chunk))
        .addAll(namespace.chunks.pieces.view(), PieceRow::new)
        .addAll(namespace.buckets.rows.view(), BucketRow::new)
        .addAll(namespace.uploads.open.view(), UploadRow::new)
        .addAll(namespace.uploads.parts.view(), PartRow::new)
        .addAll(namespace.uploads.completed.view(), CompletionRow::new)
        .addAll(namespace.snapshots.running.view(), (_, snapshot) -> new SnapshotRow(snapshot))
        .addAll(namespace.snapshots.outcomes.view(), OutcomeRow::new)
        .addAll(namespace.receipts.rows.view(), ReceiptRow::new)
        .addAll(namespace.attempts.rows.view(), AttemptRow::new)
        .endWith(new End(namespace.nodes, namespace.chunks.lastId, namespace.names.lastFolderId, namespace.names.objects, namespace.names.objectBytes));
  }

  /** Fills an empty namespace. */
  static void read(InputStream content, Namespace namespace) throws IOException {
    SnapshotParts.Reader<Item> items = new SnapshotParts.Reader<>(Item.CODEC, content);
    while (true) {
      switch (items.next()) {
        case NameRow(var key, var entry)            -> namespace.names.entries.put(key, entry);
        case ChunkRow(var chunk)                    -> namespace.chunks.store(chunk);
        case PieceRow(var key, var piece)           -> namespace.chunks.pieces.put(key, piece);
        case BucketRow(var key, var bucket)         -> namespace.buckets.rows.put(key, bucket);
        case UploadRow(var key, var upload)         -> namespace.uploads.open.put(key, upload);
        case PartRow(var key, var part)             -> namespace.uploads.parts.put(key, part);
        case CompletionRow(var key, var completion) -> namespace.uploads.completed.put(key, completion);
        case SnapshotRow(var snapshot)              -> namespace.snapshots.keep(snapshot);
        case OutcomeRow(var key, var outcome)       -> namespace.snapshots.outcomes.put(key, outcome);
        case ReceiptRow(var key, var receipt)       -> namespace.receipts.rows.put(key, receipt);
        case AttemptRow(var key, var outcome)       -> namespace.attempts.rows.put(key, outcome);
        case End end -> {
          items.verify("the file store's namespace");
          namespace.nodes = end.nodes;
          namespace.chunks.lastId = end.lastChunkId;
          namespace.names.lastFolderId = end.lastFolderId;
          namespace.names.objects = end.objects;
          namespace.names.objectBytes = end.objectBytes;
          return;
        }
      }
    }
  }
}
