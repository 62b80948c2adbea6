package io.flotilla.files.namespace;

import io.flotilla.files.namespace.NamespaceReply.Share;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.Traits;
import io.flotilla.raft.machine.meter.MeterCommand;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The whole state. It passes each command and query to its part, which throws a {@link StoreException} to refuse it. */
final class Namespace {
  /** From this level on, rows spill to the disk, objects keep their parts, and uploads end in steps. */
  static final int LEVEL_ON_DISK = 3;

  final RowStore store = new RowStore();
  final FolderIds ids = new FolderIds();
  final Calendar calendar = new Calendar();
  final Settings settings = new Settings();
  final Chunks chunks = new Chunks(store);
  final BucketMeters meters = new BucketMeters(this);
  final Versions versions = new Versions(store, ids, chunks, settings, meters);
  final Buckets buckets = new Buckets(ids, versions, settings);
  final Reads reads = new Reads(buckets, versions, settings, chunks);
  final Writes writes = new Writes(buckets, versions, settings, chunks, reads);
  final Listings listings = new Listings(buckets, versions);
  final Uploads uploads = new Uploads(store, writes);
  final Expirations expirations = new Expirations(buckets, versions, settings, uploads);
  final Snapshots snapshots = new Snapshots(ids, versions, chunks, buckets, this::countedBytes);
  final Receipts receipts = new Receipts();
  final Attempts attempts = new Attempts();
  final BackupPins pins = new BackupPins();
  final BucketLoads loads = new BucketLoads(store, buckets, versions, settings, chunks, expirations);
  NamespaceReply.Nodes nodes = new NamespaceReply.Nodes(Optional.empty(), new TreeMap<>());

  private final List<Rows<?>> inHeap = List.of(chunks.chunks, buckets.rows, settings.rows, uploads.abandoned,
      expirations.passes, snapshots.running, snapshots.outcomes, receipts.rows, attempts.rows, pins.rows, loads.rows,
      loads.discards);
  private final List<Rows<?>> inStore =
      List.of(versions.current.entries, chunks.pieces, uploads.open, uploads.parts, uploads.completed, loads.notes);

  NamespaceReply apply(long index, long timeMillis, Proposal proposal, int level) {
    chunks.changes.begin(index);
    return apply(proposal.command(),
        Moment.of(index + loads.indexShift, timeMillis, proposal, calendar.dateAt(timeMillis), level));
  }

  private NamespaceReply apply(NamespaceCommand command, Moment now) {
    return switch (command) {
      case NamespaceCommand.Announce announce        -> announce(announce);
      case NamespaceCommand.ReportClock report       -> calendar.report(report, nodes.nodes().keySet(), now.timeMillis());
      case NamespaceCommand.Open open                -> chunks.open(open, now);
      case NamespaceCommand.Hold hold                -> chunks.hold(hold, now);
      case NamespaceCommand.Seal(long id)            -> chunks.seal(id);
      case NamespaceCommand.Join join                -> chunks.join(join);
      case NamespaceCommand.Expire _                 -> expire(now);
      case NamespaceCommand.CreateBucket create      -> buckets.create(create, now);
      case NamespaceCommand.CreateLockBucket(var of) -> buckets.createWithLock(of, now);
      case NamespaceCommand.DeleteBucket(var name)   -> deleteBucket(name, now);
      case NamespaceCommand.Configure configure      -> configure(configure, now);
      case NamespaceCommand.Unconfigure unconfigure  -> unconfigure(unconfigure, now);
      case NamespaceCommand.Put put                  -> writes.put(put, Traits.NONE, List.of(), now);
      case NamespaceCommand.PutWithTraits with       -> writes.put(with.put(), with.traits(), List.of(), now);
      case NamespaceCommand.Copy copy                -> writes.copy(copy, false, Traits.NONE, now);
      case NamespaceCommand.CopyWithTraits with      -> writes.copy(with.copy(), with.isOfAnyVersion(), with.traits(), now);
      case NamespaceCommand.RestoreVersion restore   -> writes.restore(restore, now);
      case NamespaceCommand.Amend amend              -> writes.amend(amend, now);
      case NamespaceCommand.Delete(var deletions)    -> writes.delete(deletions, now);
      case NamespaceCommand.DeleteVersions delete    -> writes.delete(delete, now);
      case NamespaceCommand.CreateUpload create      -> uploads.create(create, UploadTraits.NONE, now);
      case NamespaceCommand.UploadWithTraits with    -> uploads.create(with.create(), with.traits(), now);
      case NamespaceCommand.PutPart put              -> uploads.putPart(put, now);
      case NamespaceCommand.CompleteUpload complete  -> uploads.complete(complete, Optional.empty(), now);
      case NamespaceCommand.CompleteWithChecksum with -> uploads.complete(with.complete(), Optional.of(with.checksum()), now);
      case NamespaceCommand.AbortUpload abort        -> uploads.abort(abort, now);
      case NamespaceCommand.BeginBackup begin        -> pins.begin(begin, now, () -> new BackupView(this));
      case NamespaceCommand.RenewBackup renew        -> pins.renew(renew, now);
      case NamespaceCommand.DropBackupView(long index) -> pins.dropView(index);
      case NamespaceCommand.EndBackup(var id)        -> pins.end(id);
      case NamespaceCommand.LoadVersions load        -> loads.load(load, now);
      case NamespaceCommand.LoadPiece load           -> loads.note(load, now);
      case NamespaceCommand.RaiseIndex(long index)   -> loads.raiseIndex(index, now);
      case NamespaceCommand.ChangeMeters(var change) -> changeMeters(change);
      case NamespaceCommand.Repeatable repeatable    -> receipts.once(repeatable, now, () -> applyFirst(repeatable, now));
      case NamespaceCommand.Attempted attempted      ->
          attempts.once(attempted, now, () -> apply(attempted.command(), now.withAttempt(attempted.attempt())));
      case NamespaceCommand.WithinQuota within       -> apply(within.command(), now.withQuota(within.quota()));
      case NamespaceCommand.WithoutAdmin limited     -> applyIfAllowed(limited, now);
    };
  }

  private NamespaceReply applyIfAllowed(NamespaceCommand.WithoutAdmin limited, Moment now) {
    new LockRights(buckets, settings, reads, limited.complianceLimit(), now.wallMillis()).check(limited.command());
    return apply(limited.command(), now);
  }

  private NamespaceReply applyFirst(NamespaceCommand.Repeatable command, Moment now) {
    return switch (command) {
      case NamespaceCommand.Append append          -> new Appends(buckets, versions, settings, chunks).append(append, now);
      case NamespaceCommand.Rename rename          -> new Renames(buckets, versions, settings).rename(rename, now);
      case NamespaceCommand.BeginSnapshot snapshot -> snapshots.begin(snapshot, now);
    };
  }

  NamespaceReply answer(NamespaceQuery query) {
    return switch (query) {
      case NamespaceQuery.GetNodes _               -> nodes;
      case NamespaceQuery.Summarize(var lost)      -> summary(lost);
      case NamespaceQuery.GetChunk(long id)        -> chunks.state(id);
      case NamespaceQuery.ListChunks(long afterId) -> chunks.chunksAfter(afterId);
      case NamespaceQuery.ListChangedChunks list   -> chunks.changedAfter(list.afterIndex());
      case NamespaceQuery.ListPieces list          -> chunks.piecesOf(list.chunk(), list.fromOffset());
      case NamespaceQuery.GetSnapshot(long id)     -> snapshots.state(id);
      case NamespaceQuery.ListBuckets _            -> buckets.all();
      case NamespaceQuery.GetBucket(var name)      -> buckets.describe(name);
      case NamespaceQuery.GetSetting get           ->
          new NamespaceReply.Setting(settings.find(buckets.folderOf(get.bucket()), get.kind()));
      case NamespaceQuery.GetObject(var name)      -> reads.get(name);
      case NamespaceQuery.GetVersion get           -> reads.get(get);
      case NamespaceQuery.ListObjects(var listing) -> listings.objects(listing);
      case NamespaceQuery.ListVersions list        -> listings.versions(list);
      case NamespaceQuery.ListOwners list          -> listings.owners(list);
      case NamespaceQuery.GetUpload get            -> uploads.describe(get);
      case NamespaceQuery.ListUploads list         -> uploads.list(list);
      case NamespaceQuery.ListParts list           -> uploads.listParts(list);
      case NamespaceQuery.ReadBackup read          -> pins.read(read);
      case NamespaceQuery.GetMeters _              -> new NamespaceReply.Metered(meters.meters.readings());
      case NamespaceQuery.AsStranger(var inner)    -> new PublicReads(buckets, settings, reads, listings).answer(inner);
    };
  }

  private NamespaceReply announce(NamespaceCommand.Announce announce) {
    SortedMap<String, Announcement> all = new TreeMap<>(nodes.nodes());
    all.put(announce.node().node(), announce.node());
    nodes = new NamespaceReply.Nodes(Optional.of(nodes.tableId().orElse(announce.tableIdIfFirst())), all);
    return nodes;
  }

  private NamespaceReply changeMeters(MeterCommand command) {
    meters.meters.apply(command);
    return new NamespaceReply.Done();
  }

  private NamespaceReply expire(Moment now) {
    snapshots.onAlarm(now);
    expirations.onAlarm(now);
    receipts.expire(now);
    attempts.removeUpTo(now.timeMillis());
    uploads.expire(now);
    loads.expire(now);
    loads.dueDiscard(now).ifPresent(bucket -> deleteBucket(bucket, now));
    pins.expire(now);
    if (!pins.holdPieces()) {
      chunks.endPieces(now);
    }
    chunks.sealDue(now);
    return new NamespaceReply.Done();
  }

  private NamespaceReply deleteBucket(String bucket, Moment now) {
    if (loads.canDiscard(bucket, now) && !loads.discardSome(bucket, now)) {
      return new NamespaceReply.Done(); // The alarm continues.
    }
    long folder = buckets.folderOf(bucket);
    buckets.remove(bucket);
    loads.forget(bucket);
    uploads.abortAllIn(folder, now);
    expirations.onRulesChanged(bucket, now);
    return new NamespaceReply.Done();
  }

  private NamespaceReply configure(NamespaceCommand.Configure configure, Moment now) {
    settings.put(buckets.folderToChange(configure.bucket()), configure.setting());
    return onConfigured(configure.bucket(), configure.setting().kind(), now);
  }

  /** A snapshot does not delay this, so a policy can be removed at any time. */
  private NamespaceReply unconfigure(NamespaceCommand.Unconfigure unconfigure, Moment now) {
    settings.remove(buckets.folderOf(unconfigure.bucket()), unconfigure.kind());
    return onConfigured(unconfigure.bucket(), unconfigure.kind(), now);
  }

  private NamespaceReply onConfigured(String bucket, BucketSetting.SettingKind kind, Moment now) {
    if (kind == BucketSetting.SettingKind.LIFECYCLE) {
      expirations.onRulesChanged(bucket, now);
    }
    return new NamespaceReply.Done();
  }

  private NamespaceReply summary(List<String> lost) {
    SortedMap<String, Share> byNode = new TreeMap<>();
    SortedMap<Integer, Long> byChainSize = new TreeMap<>();
    chunks.sharesByChain().forEach((chain, share) -> {
      chain.forEach(node -> byNode.merge(node, share, Share::plus));
      byChainSize.merge((int) chain.stream().filter(node -> !lost.contains(node)).count(), share.chunks(), Long::sum);
    });
    Share all = chunks.sharesByChain().values().stream().reduce(Share.NONE, Share::plus);
    return new NamespaceReply.Summary(buckets.rows.count(), versions.objects, versions.objectBytes, uploads.open.count(),
        all, byNode, byChainSize);
  }

  /** {@code Long.MAX_VALUE} if nothing ends. */
  long nextDeadlineMillis() {
    return Math.min(nextDeadlineMillisOf(inHeap), nextDeadlineMillisOf(inStore));
  }

  private long nextDeadlineMillisOf(List<Rows<?>> collections) {
    long millis = Long.MAX_VALUE;
    for (Rows<?> rows : collections) {
      if (!pins.holdPieces() || !rows.equals(chunks.pieces)) {
        millis = Math.min(millis, rows.nextDeadlineMillis());
      }
    }
    return millis;
  }

  /** The memory that this replica uses. */
  long sizeBytes() {
    return sizeOf(inHeap) + store.records.sizeBytes();
  }

  /** The size that limits a snapshot if nothing spills. It is equal on all replicas, and must stay so for level 2. */
  long countedBytes() {
    return sizeOf(inHeap) + sizeOf(inStore);
  }

  private static long sizeOf(List<Rows<?>> collections) {
    long bytes = 0;
    for (Rows<?> rows : collections) {
      bytes += rows.sizeBytes();
    }
    return bytes;
  }
}
