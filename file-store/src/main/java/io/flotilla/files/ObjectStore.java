package io.flotilla.files;

import io.flotilla.cluster.quota.QuotaUse;
import io.flotilla.files.namespace.Attempt;
import io.flotilla.files.namespace.Checksum;
import io.flotilla.files.namespace.Chunk;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.Content;
import io.flotilla.files.namespace.FolderName;
import io.flotilla.files.namespace.Listing;
import io.flotilla.files.namespace.LockRights;
import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceCommand.Deletion;
import io.flotilla.files.namespace.NamespaceCommand.PartTag;
import io.flotilla.files.namespace.NamespaceQuery;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Piece;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.Stamp;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.files.namespace.UploadTraits;
import io.flotilla.files.node.FileNode;
import io.flotilla.files.node.NamespaceClient;
import io.flotilla.files.rules.Traits;
import io.flotilla.files.stream.Draft;
import io.flotilla.files.stream.ObjectStream;
import io.flotilla.files.stream.Streams;
import io.flotilla.raft.machine.meter.Amount;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The calls of the file store on one node. Each is linearizable across all nodes. Each blocks its thread, and throws a
 * {@link StoreException} unless it succeeds. While the node stops, a call may also throw a {@link CancellationException}, and has then
 * changed nothing. Permissions, and the limits of S3 that are not named here, are the caller's business. Thread-safe.
 *
 * {@snippet :
 * try (Draft draft = store.draft(length)) {
 *   draft.readFrom(body);
 *   store.put(name, draft, Optional.empty(), headers, Condition.NONE);
 * }
 * }
 */
public final class ObjectStore {
  public static final int MAX_BUCKETS = 10_000;
  public static final NamespaceCommand.UploadLimits UPLOAD_LIMITS = new NamespaceCommand.UploadLimits(5 << 20, 1L << 40, 30_000, Duration.ofHours(1));

  private static final NamespaceCommand.AppendLimits APPEND_LIMITS =
      new NamespaceCommand.AppendLimits(10_000, UPLOAD_LIMITS.maxObjectBytes(), UPLOAD_LIMITS.maxPieces());
  private static final Pattern MD5 = Pattern.compile("[0-9a-f]{32}");

  private final FileNode node;
  private final Streams streams;
  private final NamespaceCalls calls;

  ObjectStore(FileNode node, Streams streams) {
    this(streams, new NamespaceCalls(node));
  }

  private ObjectStore(Streams streams, NamespaceCalls calls) {
    this.node = calls.node();
    this.streams = streams;
    this.calls = calls;
  }

  /**
   * The store for one attempt at a call that deletes or replaces something. An attempt changes nothing once a later one
   * has ended. For buckets and aborts, a retry also gets the success of the first attempt.
   */
  public ObjectStore during(Optional<Attempt> current) {
    return new ObjectStore(streams, calls.during(current));
  }

  /** Only the store of an admin may exceed the {@link LockRights}. By default, a store is not that of an admin. */
  public ObjectStore withAdmin(boolean isAdmin) {
    return new ObjectStore(streams, calls.withAdmin(isAdmin));
  }

  /**
   * The store for a caller without a permission. It answers only the queries that a policy makes public. Use it for
   * nothing else.
   */
  public ObjectStore asStranger() {
    return new ObjectStore(streams, calls.asStranger());
  }

  public ObjectVersions versions() {
    return new ObjectVersions(this, calls);
  }

  public BucketSettings settings() {
    return new BucketSettings(calls);
  }

  /** A node refuses all calls while it starts. A port calls this first, so that a client waits up to the request timeout instead. */
  public void awaitStart() {
    node.presence().awaitStart();
  }

  /** The memory that all reads and drafts of this node share. */
  public long bufferBytes() {
    return node.settings().bufferBytes();
  }

  /** How many drafts of more than one block group may be open. Further ones wait. */
  public int maxLongWrites() {
    return streams.maxLongWrites();
  }

  // Buckets

  public void createBucket(String bucket) {
    calls.changeOnce(new NamespaceCommand.CreateBucket(bucket, MAX_BUCKETS), "create " + bucket);
  }

  /** The bucket has versioning and object lock. */
  public void createLockBucket(String bucket) {
    calls.changeOnce(new NamespaceCommand.CreateLockBucket(new NamespaceCommand.CreateBucket(bucket, MAX_BUCKETS)),
        "create " + bucket);
  }

  public void deleteBucket(String bucket) {
    calls.changeOnce(new NamespaceCommand.DeleteBucket(bucket), "remove " + bucket);
  }

  public NamespaceReply.Bucket bucket(String bucket) {
    return calls.ask(new NamespaceQuery.GetBucket(bucket), NamespaceReply.Bucket.class);
  }

  public List<NamespaceReply.Bucket> buckets() {
    return calls.ask(new NamespaceQuery.ListBuckets(), NamespaceReply.BucketList.class).buckets();
  }

  /** Each page shows one moment. */
  public NamespaceReply.ObjectPage list(Listing listing) {
    return calls.ask(new NamespaceQuery.ListObjects(listing), NamespaceReply.ObjectPage.class);
  }

  // Objects

  /**
   * Each write checks the bucket's quota. With this, a caller can refuse before it receives the bytes. It assumes that they replace
   * or repeat the current object, so the write itself may still be refused.
   */
  public void throwUnlessRoom(ObjectName name, long bytes) {
    Amount object = new Amount(bytes, 1);
    throwUnlessRoom(name, object, quota -> quota.hasRoomFor(object.minus(amountOf(name))));
  }

  /** The same for a part. */
  public void throwUnlessRoomForPart(ObjectName name, long uploadId, int number, long bytes) {
    throwUnlessRoom(name, new Amount(bytes, 0), quota -> {
      long formerBytes = listParts(name, uploadId, number - 1, 1).parts().stream()
          .filter(part -> part.number() == number).mapToLong(NamespaceReply.PartInfo::sizeBytes).sum();
      return quota.hasRoomFor(new Amount(bytes - formerBytes, 0), amountOf(name));
    });
  }

  private void throwUnlessRoom(ObjectName name, Amount atMost, Predicate<QuotaUse> takesDifference) {
    Optional<QuotaUse> quota = node.namespace().growth().obstacleTo(name, atMost);
    if (quota.isPresent() && !takesDifference.test(quota.get())) {
      throw new StoreException(Refusal.QUOTA_EXCEEDED, quota.get().refusal());
    }
  }

  private Amount amountOf(ObjectName name) {
    try {
      return new Amount(find(name).object().info().sizeBytes(), 1);
    } catch (StoreException failure) {
      if (failure.refusal() != Refusal.NO_SUCH_KEY) {
        throw failure;
      }
      return Amount.NONE;
    }
  }

  /** Begins to write at most this many bytes. An exact size saves memory. */
  public Draft draft(long maxBytes) {
    return streams.write(Math.min(maxBytes, UPLOAD_LIMITS.maxObjectBytes()));
  }

  public NamespaceReply.Stored put(ObjectName name, Draft draft, Optional<Checksum> checksum, SortedMap<String, String> headers,
      Condition condition) {
    return put(name, draft, checksum, headers, condition, Traits.NONE);
  }

  public NamespaceReply.Stored put(ObjectName name, Draft draft, Optional<Checksum> checksum, SortedMap<String, String> headers,
      Condition condition, Traits traits) {
    return draft.name(checksum, content -> {
      NamespaceCommand.Put put = new NamespaceCommand.Put(name, withinLimit(name, content), headers, condition);
      return write(traits.equals(Traits.NONE) ? put : new NamespaceCommand.PutWithTraits(put, traits), condition,
          "put " + name + content.etag());
    });
  }

  private static Content withinLimit(ObjectName name, Content content) {
    if (content.pieces().size() > UPLOAD_LIMITS.maxPieces()) {
      throw Refusal.TOO_LARGE.because("%s would have more than %d pieces", name, UPLOAD_LIMITS.maxPieces());
    }
    return content;
  }

  /** The current version. Begin to {@link #read} it within a few seconds. */
  public NamespaceReply.Found find(ObjectName name) {
    return calls.ask(new NamespaceQuery.GetObject(name), NamespaceReply.Found.class);
  }

  /** The range must lie within the object. */
  public ObjectStream read(NamespaceReply.Found found, long from, long length) {
    return streams.read(found, from, length);
  }

  /** Moves no bytes. If the source is no longer as the command says, the refusal is {@link Refusal#SOURCE_CHANGED}. */
  public NamespaceReply.Stored copy(NamespaceCommand.Copy copy, boolean isOfAnyVersion, Traits traits) {
    boolean isPlain = !isOfAnyVersion && traits.equals(Traits.NONE);
    return write(isPlain ? copy : new NamespaceCommand.CopyWithTraits(copy, isOfAnyVersion, traits), copy.condition(),
        "copy " + copy.source() + copy.target());
  }

  /** Deletes up to 1,000 objects in one step. Without a condition, a missing key is no error. */
  public List<NamespaceReply.Removal> delete(List<Deletion> deletions) {
    return calls.change(new NamespaceCommand.Delete(deletions), deletions.stream().map(Deletion::condition), "delete " + deletions,
        NamespaceReply.Removed.class).removals();
  }

  /** The members of the object's chunks, by id. */
  public Map<Long, List<String>> chainsOf(NamespaceReply.Found found) {
    Map<Long, List<String>> chains = new HashMap<>();
    found.chunks().forEach(chunk -> chains.put(chunk.id(), chunk.chain()));
    for (Piece piece : found.object().pieces()) {
      chains.computeIfAbsent(piece.chunk(), id -> namespace().chunk(id).map(Chunk::chain).orElse(List.of()));
    }
    return chains;
  }

  // Append, rename and snapshots. With a stamp, a repetition at any node changes nothing more, and gets the same result.

  /** See {@link NamespaceCommand.Append}. */
  public NamespaceReply.Appended append(ObjectName name, Draft record, SortedMap<String, String> headers, Condition condition,
      Optional<Long> offset, Optional<Stamp> stamp) {
    return record.name(Optional.empty(), content ->
        namespace().execute(new NamespaceCommand.Append(name, content, headers, condition, offset, APPEND_LIMITS, stamp), NamespaceReply.Appended.class));
  }

  /** An object replaces the target. A folder's target must not exist. See {@link NamespaceCommand.Rename}. */
  public void rename(ObjectName source, Condition ofSource, ObjectName target, Condition ofTarget, Optional<Stamp> stamp) {
    calls.change(new NamespaceCommand.Rename(source, ofSource, target, ofTarget, stamp), Stream.of(ofSource, ofTarget),
        "rename " + source + target, NamespaceReply.Done.class);
  }

  /** Copies a folder or bucket at one moment into a new folder, without moving bytes. Returns the number of objects. */
  public long snapshot(FolderName source, ObjectName target, Optional<Stamp> stamp) {
    NamespaceCommand.SnapshotLimits limits = node.settings().snapshotLimits();
    long maxBytes = node.settings().maySpill() ? Long.MAX_VALUE : limits.maxTableBytes();
    NamespaceCommand begin = new NamespaceCommand.BeginSnapshot(source, target,
        new NamespaceCommand.SnapshotLimits(limits.namesPerStep(), maxBytes, limits.outcomeKeptFor()), stamp);
    return namespace().awaitSnapshot(namespace().execute(begin, NamespaceReply.SnapshotState.class).id());
  }

  // Uploads in parts

  public NamespaceReply.UploadInfo createUpload(ObjectName name, SortedMap<String, String> headers, UploadTraits traits) {
    NamespaceCommand.CreateUpload create = new NamespaceCommand.CreateUpload(name, headers, node.settings().uploadLifetime());
    NamespaceCommand sent = traits.equals(UploadTraits.NONE) ? create : calls.withRights(new NamespaceCommand.UploadWithTraits(create, traits));
    return namespace().execute(sent, NamespaceReply.UploadInfo.class);
  }

  public UploadTraits traitsOfUpload(ObjectName name, long uploadId) {
    return calls.ask(new NamespaceQuery.GetUpload(name, uploadId), NamespaceReply.FoundUpload.class).traits();
  }

  public NamespaceReply.PartInfo putPart(ObjectName name, long uploadId, int number, Draft draft, Optional<Checksum> checksum) {
    return draft.name(checksum,
        content -> namespace().execute(new NamespaceCommand.PutPart(name, uploadId, number, content), NamespaceReply.PartInfo.class));
  }

  /** The ETags of the parts are without quotation marks. */
  public NamespaceReply.Stored completeUpload(ObjectName name, long uploadId, List<PartTag> parts, Optional<Checksum> checksum,
      Condition condition) {
    NamespaceCommand.CompleteUpload complete =
        new NamespaceCommand.CompleteUpload(name, uploadId, parts, etagOf(parts), condition, UPLOAD_LIMITS);
    return write(checksum.isEmpty() ? complete : new NamespaceCommand.CompleteWithChecksum(complete, checksum.get()), condition,
        "complete " + uploadId);
  }

  /** As at AWS: the MD5 of the parts' MD5s, and their number. */
  private static String etagOf(List<PartTag> parts) {
    MessageDigest md5 = Draft.newMd5();
    for (PartTag part : parts) {
      if (!MD5.matcher(part.etag()).matches()) {
        throw Refusal.INVALID_PART.because("the ETag of part %d must have 32 hexadecimal digits", part.number());
      }
      md5.update(HexFormat.of().parseHex(part.etag()));
    }
    return HexFormat.of().formatHex(md5.digest()) + "-" + parts.size();
  }

  public void abortUpload(ObjectName name, long uploadId) {
    calls.changeOnce(new NamespaceCommand.AbortUpload(name, uploadId), "abort " + uploadId);
  }

  public NamespaceReply.PartPage listParts(ObjectName name, long uploadId, int afterNumber, int maxItems) {
    return calls.ask(new NamespaceQuery.ListParts(name, uploadId, afterNumber, maxItems), NamespaceReply.PartPage.class);
  }

  /** With {@code afterId}, the page begins with the later uploads of the key {@code listing.after}. */
  public NamespaceReply.UploadPage listUploads(Listing listing, Optional<Long> afterId) {
    return calls.ask(new NamespaceQuery.ListUploads(listing, afterId), NamespaceReply.UploadPage.class);
  }

  private NamespaceReply.Stored write(NamespaceCommand command, Condition condition, String request) {
    return calls.change(command, Stream.of(condition), request, NamespaceReply.Stored.class);
  }

  private NamespaceClient namespace() {
    return calls.namespace();
  }
}
