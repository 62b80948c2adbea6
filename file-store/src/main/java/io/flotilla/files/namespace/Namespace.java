package io.flotilla.files.namespace;

import io.flotilla.files.namespace.TableReply.Share;
import io.flotilla.files.rules.BucketSetting;
import io.flotilla.files.rules.Traits;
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
  final Versions versions = new Versions(store, ids, chunks, settings);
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
  TableReply.Nodes nodes = new TableReply.Nodes(Optional.empty(), new TreeMap<>());

  private final List<Rows<?>> inHeap = List.of(chunks.chunks, buckets.rows, settings.rows, uploads.abandoned,
      expirations.passes, snapshots.running, snapshots.outcomes, receipts.rows, attempts.rows, pins.rows, loads.rows);
  private final List<Rows<?>> inStore =
      List.of(versions.current.entries, chunks.pieces, uploads.open, uploads.parts, uploads.completed, loads.notes);

  TableReply apply(long index, long timeMillis, Proposal proposal, int level) {
    chunks.changes.begin(index);
    return apply(proposal.command(),
        Moment.of(index + loads.indexShift, timeMillis, proposal, calendar.dateAt(timeMillis), level));
  }

  private TableReply apply(TableCommand command, Moment now) {
    return switch (command) {
      case TableCommand.Announce announce        -> announce(announce);
      case TableCommand.ReportClock report       -> calendar.report(report, nodes.nodes().keySet(), now.timeMillis());
      case TableCommand.Open open                -> chunks.open(open, now);
      case TableCommand.Hold hold                -> chunks.hold(hold, now);
      case TableCommand.Seal(long id)            -> chunks.seal(id);
      case TableCommand.Join join                -> chunks.join(join);
      case TableCommand.Expire _                 -> expire(now);
      case TableCommand.CreateBucket create      -> buckets.create(create, now);
      case TableCommand.CreateLockBucket(var of) -> buckets.createWithLock(of, now);
      case TableCommand.DeleteBucket(var name)   -> deleteBucket(name, now);
      case TableCommand.Configure configure      -> configure(configure, now);
      case TableCommand.Unconfigure unconfigure  -> unconfigure(unconfigure, now);
      case TableCommand.Put put                  -> writes.put(put, Traits.NONE, List.of(), now);
      case TableCommand.PutWithTraits with       -> writes.put(with.put(), with.traits(), List.of(), now);
      case TableCommand.Copy copy                -> writes.copy(copy, false, Traits.NONE, now);
      case TableCommand.CopyWithTraits with      -> writes.copy(with.copy(), with.isOfAnyVersion(), with.traits(), now);
      case TableCommand.Amend amend              -> writes.amend(amend, now);
      case TableCommand.Delete(var deletions)    -> writes.delete(deletions, now);
      case TableCommand.DeleteVersions delete    -> writes.delete(delete, now);
      case TableCommand.CreateUpload create      -> uploads.create(create, UploadTraits.NONE, now);
      case TableCommand.UploadWithTraits with    -> uploads.create(with.create(), with.traits(), now);
      case TableCommand.PutPart put              -> uploads.putPart(put, now);
      case TableCommand.CompleteUpload complete  -> uploads.complete(complete, Optional.empty(), now);
      case TableCommand.CompleteWithChecksum with -> uploads.complete(with.complete(), Optional.of(with.checksum()), now);
      case TableCommand.AbortUpload abort        -> uploads.abort(abort, now);
      case TableCommand.BeginBackup begin        -> pins.begin(begin, now, () -> new BackupView(this));
      case TableCommand.RenewBackup renew        -> pins.renew(renew, now);
      case TableCommand.DropBackupView(long index) -> pins.dropView(index);
      case TableCommand.EndBackup(var id)        -> pins.end(id);
      case TableCommand.LoadVersions load        -> loads.load(load, now);
      case TableCommand.LoadPiece load           -> loads.note(load, now);
      case TableCommand.Repeatable repeatable    -> receipts.once(repeatable, now, () -> applyFirst(repeatable, now));
      case TableCommand.Attempted attempted      -> attempts.once(attempted, now, () -> apply(attempted.command(), now));
      case TableCommand.WithoutAdmin limited     -> applyIfAllowed(limited, now);
    };
  }

  private TableReply applyIfAllowed(TableCommand.WithoutAdmin limited, Moment now) {
    new LockRights(buckets, settings, reads, limited.complianceLimit(), now.wallMillis()).check(limited.command());
    return apply(limited.command(), now);
  }

  private TableReply applyFirst(TableCommand.Repeatable command, Moment now) {
    return switch (command) {
      case TableCommand.Append append          -> new Appends(buckets, versions, settings, chunks).append(append, now);
      case TableCommand.Rename rename          -> new Renames(buckets, versions, settings).rename(rename, now);
      case TableCommand.BeginSnapshot snapshot -> snapshots.begin(snapshot, now);
    };
  }

  TableReply answer(TableQuery query) {
    return switch (query) {
      case TableQuery.GetNodes _               -> nodes;
      case TableQuery.Summarize(var lost)      -> summary(lost);
      case TableQuery.GetChunk(long id)        -> chunks.state(id);
      case TableQuery.ListChunks(long afterId) -> chunks.chunksAfter(afterId);
      case TableQuery.ListChangedChunks list   -> chunks.changedAfter(list.afterIndex());
      case TableQuery.ListPieces list          -> chunks.piecesOf(list.chunk(), list.fromOffset());
      case TableQuery.GetSnapshot(long id)     -> snapshots.state(id);
      case TableQuery.ListBuckets _            -> buckets.all();
      case TableQuery.GetBucket(var name)      -> buckets.describe(name);
      case TableQuery.GetSetting get           ->
          new TableReply.Setting(settings.find(buckets.folderOf(get.bucket()), get.kind()));
      case TableQuery.GetObject(var name)      -> reads.found(reads.object(name));
      case TableQuery.GetVersion get           -> reads.get(get);
      case TableQuery.ListObjects(var listing) -> listings.objects(listing);
      case TableQuery.ListVersions list        -> listings.versions(list);
      case TableQuery.ListOwners list          -> listings.owners(list);
      case TableQuery.GetUpload get            -> uploads.describe(get);
      case TableQuery.ListUploads list         -> uploads.list(list);
      case TableQuery.ListParts list           -> uploads.listParts(list);
      case TableQuery.ReadBackup read          -> pins.read(read);
      case TableQuery.AsStranger(var inner)    -> new PublicReads(buckets, settings, reads, listings).answer(inner);
    };
  }

  private TableReply announce(TableCommand.Announce announce) {
    SortedMap<String, Announcement> all = new TreeMap<>(nodes.nodes());
    all.put(announce.node().node(), announce.node());
    nodes = new TableReply.Nodes(Optional.of(nodes.tableId().orElse(announce.tableIdIfFirst())), all);
    return nodes;
  }

  private TableReply expire(Moment now) {
    snapshots.onAlarm(now);
    expirations.onAlarm(now);
    receipts.expire(now);
    attempts.removeUpTo(now.timeMillis());
    uploads.expire(now);
    loads.expire(now);
    pins.expire(now);
    if (!pins.holdPieces()) {
      chunks.endPieces(now);
    }
    chunks.sealDue(now);
    return new TableReply.Done();
  }

  private TableReply deleteBucket(String bucket, Moment now) {
    long folder = buckets.folderOf(bucket);
    buckets.remove(bucket);
    loads.forget(bucket);
    uploads.abortAllIn(folder, now);
    expirations.onRulesChanged(bucket, now);
    return new TableReply.Done();
  }

  private TableReply configure(TableCommand.Configure configure, Moment now) {
    settings.put(buckets.folderToChange(configure.bucket()), configure.setting());
    return onConfigured(configure.bucket(), configure.setting().kind(), now);
  }

  /** A snapshot does not delay this, so a policy can be removed at any time. */
  private TableReply unconfigure(TableCommand.Unconfigure unconfigure, Moment now) {
    settings.remove(buckets.folderOf(unconfigure.bucket()), unconfigure.kind());
    return onConfigured(unconfigure.bucket(), unconfigure.kind(), now);
  }

  private TableReply onConfigured(String bucket, BucketSetting.SettingKind kind, Moment now) {
    if (kind == BucketSetting.SettingKind.LIFECYCLE) {
      expirations.onRulesChanged(bucket, now);
    }
    return new TableReply.Done();
  }

  private TableReply summary(List<String> lost) {
    SortedMap<String, Share> byNode = new TreeMap<>();
    SortedMap<Integer, Long> byChainSize = new TreeMap<>();
    chunks.sharesByChain().forEach((chain, share) -> {
      chain.forEach(node -> byNode.merge(node, share, Share::plus));
      byChainSize.merge((int) chain.stream().filter(node -> !lost.contains(node)).count(), share.chunks(), Long::sum);
    });
    Share all = chunks.sharesByChain().values().stream().reduce(Share.NONE, Share::plus);
    return new TableReply.Summary(buckets.rows.count(), versions.objects, versions.objectBytes, uploads.open.count(),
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
