package io.flotilla.files.namespace;

import io.flotilla.files.namespace.TableSnapshot.Item;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.SnapshotParts;
import io.flotilla.raft.machine.StateParts;
import java.util.SortedMap;

/**
 * What a consistency check compares: all that a {@link TableSnapshot} has, in a form that does not depend on where the rows
 * are. The texts of refusals and the estimated sizes are left out, because they may depend on the release that made them.
 */
record CheckedParts(Namespace namespace) {
  void offer(StateParts parts) {
    parts.add("counters", counters());
    parts.add("buckets", buckets());
    parts.add("requests", requests());
    parts.add("chunks", chunks());
    namespace.meters.meters.offerForCheck(parts);
    namespace.store.records.offerForCheck(parts, "objects", RowStore.ALL);
  }

  private SnapshotContent counters() {
    SortedMap<String, Rows.Totals> totals = namespace.store.totals();
    totals.replaceAll((_, all) -> new Rows.Totals(all.count(), 0, all.firstDeadline()));
    return new SnapshotParts<>(Item.CODEC)
        .add(new TableSnapshot.IndexShift(namespace.loads.indexShift))
        .add(new TableSnapshot.ClocksItem(namespace.calendar.clocks()))
        .add(new TableSnapshot.RowsInFiles(totals))
        .endWith(new TableSnapshot.End(namespace.nodes, namespace.chunks.lastId, namespace.ids.last,
            namespace.versions.objects, namespace.versions.objectBytes));
  }

  private SnapshotContent buckets() {
    SnapshotParts<Item> items = new SnapshotParts<>(Item.CODEC);
    namespace.buckets.rows.addTo(items, TableSnapshot.BucketRow::new);
    namespace.settings.rows.addTo(items, TableSnapshot.SettingRow::new);
    namespace.expirations.passes.addTo(items, TableSnapshot.PassRow::new);
    namespace.loads.rows.addTo(items, TableSnapshot.LoadRow::new);
    namespace.loads.discards.addTo(items, TableSnapshot.DiscardRow::new);
    return items.content();
  }

  private SnapshotContent requests() {
    SnapshotParts<Item> items = new SnapshotParts<>(Item.CODEC);
    namespace.snapshots.running.addTo(items, (_, running) -> new TableSnapshot.SnapshotRow(withoutText(running)));
    namespace.snapshots.outcomes.addTo(items, (key, outcome) -> new TableSnapshot.OutcomeRow(key, withoutText(outcome)));
    namespace.attempts.rows.addTo(items, (key, outcome) -> new TableSnapshot.AttemptRow(key, withoutText(outcome)));
    namespace.receipts.rows.addTo(items, TableSnapshot.ReceiptRow::new);
    namespace.uploads.abandoned.addTo(items, TableSnapshot.AbandonedRow::new);
    namespace.pins.rows.addTo(items, TableSnapshot.PinRow::new);
    return items.content();
  }

  private SnapshotContent chunks() {
    SnapshotParts<Item> items = new SnapshotParts<>(Item.CODEC);
    namespace.chunks.chunks.addTo(items, (_, chunk) -> new TableSnapshot.ChunkRow(chunk));
    return items.content();
  }

  private static Snapshots.Running withoutText(Snapshots.Running running) {
    return running.failure().map(failure -> running.failed(failure.refusal(), "")).orElse(running);
  }

  private static Snapshots.Outcome withoutText(Snapshots.Outcome outcome) {
    return new Snapshots.Outcome(outcome.objects(), outcome.failure().map(CheckedParts::withoutText), outcome.endMillis());
  }

  private static Attempts.Outcome withoutText(Attempts.Outcome outcome) {
    return NamespaceReply.CODEC.decodeTrusted(outcome.reply()) instanceof NamespaceReply.Refused refused
        ? new Attempts.Outcome(outcome.attempt(), NamespaceReply.CODEC.encode(withoutText(refused)), outcome.endMillis()) : outcome;
  }

  private static NamespaceReply.Refused withoutText(NamespaceReply.Refused refused) {
    return new NamespaceReply.Refused(refused.refusal(), "");
  }
}
