package io.flotilla.files.namespace;

import io.flotilla.files.namespace.TableReply.Share;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The whole state. It passes each command and query to its part, which throws a {@link StoreException} to refuse it. */
final class Namespace {
  final Names names = new Names();
  final Chunks chunks = new Chunks();
  final Buckets buckets = new Buckets(names, chunks);
  final Uploads uploads = new Uploads(buckets, chunks);
  final Snapshots snapshots = new Snapshots(names, chunks, buckets, this::sizeBytes);
  final Receipts receipts = new Receipts();
  final Attempts attempts = new Attempts();
  TableReply.Nodes nodes = new TableReply.Nodes(Optional.empty(), new TreeMap<>());

  private final List<Rows<?>> allRows = List.of(names.entries, chunks.chunks, chunks.pieces, buckets.rows,
      uploads.open, uploads.parts, uploads.completed, snapshots.running, snapshots.outcomes, receipts.rows, attempts.rows);

  TableReply apply(TableCommand command, Moment now) {
    return switch (command) {
      case TableCommand.Announce announce       -> announce(announce);
      case TableCommand.Open open               -> chunks.open(open, now);
      case TableCommand.Hold hold               -> chunks.hold(hold, now);
      case TableCommand.Seal(long id)           -> chunks.seal(id);
      case TableCommand.Join join               -> chunks.join(join);
      case TableCommand.Expire _                -> expire(now);
      case TableCommand.CreateBucket create     -> buckets.create(create, now);
      case TableCommand.DeleteBucket(var name)  -> deleteBucket(name, now);
      case TableCommand.Put put                 -> buckets.put(put, now);
      case TableCommand.Copy copy               -> buckets.copy(copy, now);
      case TableCommand.Delete(var deletions)   -> buckets.delete(deletions, now);
      case TableCommand.CreateUpload create     -> uploads.create(create, now);
      case TableCommand.PutPart put             -> uploads.putPart(put, now);
      case TableCommand.CompleteUpload complete -> uploads.complete(complete, now);
      case TableCommand.AbortUpload abort       -> uploads.abort(abort, now);
      case TableCommand.Repeatable repeatable   -> receipts.once(repeatable, now, () -> applyFirst(repeatable, now));
      case TableCommand.Attempted attempted     -> attempts.once(attempted, now, () -> apply(attempted.command(), now));
    };
  }

  private TableReply applyFirst(TableCommand.Repeatable command, Moment now) {
    return switch (command) {
      case TableCommand.Append append          -> new Appends(names, chunks, buckets).append(append, now);
      case TableCommand.Rename rename          -> new Renames(names, chunks, buckets).rename(rename, now);
      case TableCommand.BeginSnapshot snapshot -> snapshots.begin(snapshot, now);
    };
  }

  TableReply answer(TableQuery query) {
    return switch (query) {
      case TableQuery.GetNodes _               -> nodes;
      case TableQuery.Summarize(var lost)      -> summary(lost);
      case TableQuery.GetChunk(long id)        -> chunks.state(id);
      case TableQuery.ListChunks(long afterId) -> chunks.chunksAfter(afterId);
      case TableQuery.ListPieces list          -> chunks.piecesOf(list.chunk(), list.fromOffset());
      case TableQuery.GetSnapshot(long id)     -> snapshots.state(id);
      case TableQuery.ListBuckets _            -> buckets.all();
      case TableQuery.GetBucket(var name)      -> buckets.describe(name);
      case TableQuery.GetObject(var name)      -> buckets.get(name);
      case TableQuery.ListObjects(var listing) -> buckets.list(listing);
      case TableQuery.ListOwners list          -> buckets.owners(list);
      case TableQuery.ListUploads list         -> uploads.list(list);
      case TableQuery.ListParts list           -> uploads.listParts(list);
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
    receipts.expire(now);
    attempts.removeUpTo(now.timeMillis());
    uploads.expire(now);
    chunks.expire(now);
    return new TableReply.Done();
  }

  private TableReply deleteBucket(String bucket, Moment now) {
    long folder = buckets.folderOf(bucket);
    buckets.remove(bucket);
    uploads.abortAllIn(folder, now);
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
    return new TableReply.Summary(buckets.rows.count(), names.objects, names.objectBytes, uploads.open.count(), all, byNode, byChainSize);
  }

  /** {@code Long.MAX_VALUE} if nothing ends. */
  long nextDeadlineMillis() {
    return allRows.stream().mapToLong(Rows::nextDeadlineMillis).min().orElseThrow();
  }

  long sizeBytes() {
    return allRows.stream().mapToLong(Rows::sizeBytes).sum();
  }
}
