package io.flotilla.files.namespace;

import io.flotilla.codec.RecordCodec;
import io.flotilla.codec.Since;
import io.flotilla.files.namespace.NamespaceCommand.CompleteUpload;
import io.flotilla.files.namespace.NamespaceCommand.PartTag;
import io.flotilla.files.namespace.NamespaceReply.PartInfo;
import io.flotilla.files.namespace.NamespaceReply.UploadInfo;
import io.flotilla.files.namespace.Rows.Row;
import io.flotilla.files.rules.Lifecycle;
import io.flotilla.raft.machine.meter.Amount;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/** Uploads in parts. A part names its pieces as an object does. An upload's id is the index of the entry that created it. */
final class Uploads {
  private static final int RECORD_BYTES = 250;
  private static final int HEADER_BYTES = 120;
  private static final int PIECE_BYTES = 28;
  /** After this many rows and pieces, a command begins to remove no further upload. */
  private static final int MAX_WORK = 2_000;
  /** From this level, a lifecycle rule can keep an upload beyond its lifetime. */
  private static final int LEVEL_OF_LONGER_RULES = 8;

  record Upload(UploadInfo info, SortedMap<String, String> headers, long endMillis) {
    Upload withEndMillis(long millis) {
      return new Upload(info, headers, millis);
    }
  }

  record Part(PartInfo info, List<Piece> pieces) {}

  /** Kept for a while, because clients repeat a completion whose answer was lost. */
  record Completion(ObjectInfo info, long endMillis) {}

  /** The top folder of a deleted bucket that still has uploads. */
  @Since(3)
  record Abandoned(long folder) {}

  final Rows<Upload> open;
  /** By the ids of the uploads that have any. */
  final Rows<UploadTraits> traits;
  final Rows<Part> parts;
  final Rows<Completion> completed;
  final Rows<Abandoned> abandoned = new Rows<>(_ -> RECORD_BYTES, _ -> Rows.AT_ONCE);

  private final Writes writes;
  private final Buckets buckets;
  private final Chunks chunks;
  private final BucketMeters meters;

  Uploads(RowStore store, Writes writes) {
    this.writes = writes;
    this.buckets = writes.buckets();
    this.chunks = writes.chunks();
    this.meters = writes.versions().meters;
    open = store.newRows('u', RecordCodec.of(Upload.class),
        upload -> bytesOf(upload.headers) + upload.info.key().length(), Upload::endMillis);
    traits = store.newRows('t', RecordCodec.of(UploadTraits.class));
    parts = store.newRows('s', RecordCodec.of(Part.class),
        part -> RECORD_BYTES + (long) PIECE_BYTES * part.pieces.size(), _ -> Rows.NEVER);
    completed = store.newRows('c', RecordCodec.of(Completion.class),
        completion -> bytesOf(completion.info.headers()), Completion::endMillis);
  }

  NamespaceReply create(NamespaceCommand.CreateUpload create, UploadTraits wanted, Moment now) {
    writes.settings().checkLockable(buckets.folderOf(create.name().bucket()), wanted.traits());
    throwUnlessRoom(create.name(), new Amount(0, 1), now);
    UploadInfo info = new UploadInfo(create.name().key(), now.index(), now.wallMillis());
    open.put(keyOf(create.name(), info.id()), new Upload(info, create.headers(), now.timeMillis() + create.lifetime().toMillis()));
    meters.onUpload(keyOf(create.name(), info.id()), 0, 1);
    if (!wanted.equals(UploadTraits.NONE)) {
      traits.put(KeyBytes.of(info.id()), wanted);
    }
    return info;
  }

  NamespaceReply describe(NamespaceQuery.GetUpload query) {
    existing(query.name(), query.uploadId());
    return new NamespaceReply.FoundUpload(traitsOf(query.uploadId()));
  }

  private UploadTraits traitsOf(long id) {
    return traits.get(KeyBytes.of(id)).orElse(UploadTraits.NONE);
  }

  NamespaceReply putPart(NamespaceCommand.PutPart put, Moment now) {
    byte[] upload = existing(put.name(), put.uploadId()).key();
    Content content = put.content();
    long formerBytes = parts.get(KeyBytes.of(put.uploadId(), put.number())).map(former -> former.info.sizeBytes()).orElse(0L);
    throwUnlessRoom(put.name(), new Amount(content.sizeBytes() - formerBytes, 0), now);
    chunks.name(content.pieces(), now);
    PartInfo info = new PartInfo(put.number(), content.sizeBytes(), now.wallMillis(), content.etag(), content.checksum());
    meters.onUpload(upload, info.sizeBytes(), 0);
    parts.put(KeyBytes.of(put.uploadId(), put.number()), new Part(info, content.pieces()))
        .ifPresent(former -> forget(upload, former, now));
    return info;
  }

  private void throwUnlessRoom(ObjectName name, Amount more, Moment now) {
    now.room().throwUnlessUploadFits(writes.versions(), buckets.folderOf(name.bucket()), name.key(), more);
  }

  NamespaceReply complete(CompleteUpload complete, Optional<Checksum> checksum, Moment now) {
    Optional<Completion> earlier = completed.get(keyOf(complete.name(), complete.uploadId()));
    if (earlier.isPresent() && earlier.get().info.etag().equals(complete.etag())) {
      return writes.writtenEarlier(complete.name(), earlier.get().info);
    }
    Row<Upload> upload = existing(complete.name(), complete.uploadId());
    List<Part> chosen = partsOf(complete);
    Content content = new Content(piecesOf(complete, chosen), complete.etag(), checksum);
    List<PartSummary> summaries = now.level() < Namespace.LEVEL_ON_DISK ? List.of()
        : chosen.stream().map(part -> summaryOf(part.info, checksum)).toList();
    NamespaceReply.Stored written =
        writes.put(new NamespaceCommand.Put(complete.name(), content, upload.value().headers, complete.condition()),
        traitsOf(complete.uploadId()).traits(), summaries, now);
    remove(upload, now);
    completed.put(upload.key(), new Completion(written.info(), now.timeMillis() + complete.limits().repeatableFor().toMillis()));
    return written;
  }

  private static PartSummary summaryOf(PartInfo part, Optional<Checksum> ofObject) {
    Optional<Checksum> own =
        part.checksum().filter(one -> ofObject.map(Checksum::algorithm).equals(Optional.of(one.algorithm())));
    return new PartSummary(part.sizeBytes(), own.map(Checksum::value).orElse(""));
  }

  private List<Part> partsOf(CompleteUpload complete) {
    checkOrder(complete.parts());
    NamespaceCommand.UploadLimits limits = complete.limits();
    List<Part> chosen = complete.parts().stream().map(tag -> part(complete.uploadId(), tag)).toList();
    for (Part part : chosen.subList(0, chosen.size() - 1)) {
      if (part.info.sizeBytes() < limits.minPartBytes()) {
        throw Refusal.PART_TOO_SMALL.because("part %s has %s bytes: each part but the last must have at least %s",
            part.info.number(), part.info.sizeBytes(), limits.minPartBytes());
      }
    }
    return chosen;
  }

  private static List<Piece> piecesOf(CompleteUpload complete, List<Part> chosen) {
    NamespaceCommand.UploadLimits limits = complete.limits();
    List<Piece> pieces = chosen.stream().flatMap(part -> part.pieces.stream()).toList();
    if (pieces.size() > limits.maxPieces() || Piece.lengthOf(pieces) > limits.maxObjectBytes()) {
      throw Refusal.TOO_LARGE.because("%s would have %s bytes in %s pieces: an object must have at most %s bytes and %s pieces",
          complete.name(), Piece.lengthOf(pieces), pieces.size(), limits.maxObjectBytes(), limits.maxPieces());
    }
    return pieces;
  }

  private static void checkOrder(List<PartTag> tags) {
    if (tags.isEmpty()) {
      throw Refusal.INVALID_PART.because("an upload must have at least one part");
    }
    for (int i = 1; i < tags.size(); i++) {
      if (tags.get(i).number() <= tags.get(i - 1).number()) {
        throw Refusal.INVALID_PART_ORDER.because("part %s follows part %s: the numbers must rise",
            tags.get(i).number(), tags.get(i - 1).number());
      }
    }
  }

  private Part part(long uploadId, PartTag tag) {
    return parts.get(KeyBytes.of(uploadId, tag.number())).filter(part -> part.info.etag().equals(tag.etag()))
        .orElseThrow(() -> Refusal.INVALID_PART.because("the upload has no part %s with the ETag %s", tag.number(), tag.etag()));
  }

  NamespaceReply abort(NamespaceCommand.AbortUpload abort, Moment now) {
    remove(existing(abort.name(), abort.uploadId()), now);
    return new NamespaceReply.Done();
  }

  /** Returns the number of rows and pieces that this has cost. */
  int abort(long bucketFolder, byte[] position, Moment now) {
    byte[] key = KeyBytes.join(KeyBytes.of(bucketFolder), position);
    return remove(new Row<>(key, open.get(key).orElseThrow()), now);
  }

  /** Leaves the rest to the alarm. No command finds these uploads, because no bucket gets their folder again. */
  void abortAllIn(long bucketFolder, Moment now) {
    byte[] folder = KeyBytes.of(bucketFolder);
    if (removeSome(() -> open.first(folder, folder), now)) {
      abandoned.remove(folder);
    } else {
      abandoned.put(folder, new Abandoned(bucketFolder));
    }
  }

  void expire(Moment now) {
    abandoned.due(now.timeMillis(), 1).forEach(row -> abortAllIn(row.value().folder, now));
    Iterator<Row<Upload>> due = open.due(now.timeMillis()).iterator();
    removeSome(() -> nextUnkept(due, now), now);
    completed.due(now.timeMillis()).forEach(completion -> completed.remove(completion.key()));
  }

  /** An upload with a rule is left to {@link Expirations}. It is due again after a day, because the rule may be removed. */
  private Optional<Row<Upload>> nextUnkept(Iterator<Row<Upload>> due, Moment now) {
    while (due.hasNext()) {
      Row<Upload> upload = due.next();
      Optional<Lifecycle> rules = writes.settings().lifecycle(ByteBuffer.wrap(upload.key()).getLong());
      if (now.level() < LEVEL_OF_LONGER_RULES || rules.isEmpty() || !rules.get().limitsUpload(upload.value().info.key())) {
        return Optional.of(upload);
      }
      open.put(upload.key(), upload.value().withEndMillis(now.timeMillis() + rules.get().day().toMillis()));
    }
    return Optional.empty();
  }

  /** Returns whether no upload is left. */
  private boolean removeSome(Supplier<Optional<Row<Upload>>> next, Moment now) {
    long maxWork = now.level() < Namespace.LEVEL_ON_DISK ? Long.MAX_VALUE : MAX_WORK;
    for (long work = 0; work < maxWork; ) {
      Optional<Row<Upload>> upload = next.get();
      if (upload.isEmpty()) {
        return true;
      }
      work += remove(upload.get(), now);
    }
    return false;
  }

  private int remove(Row<Upload> upload, Moment now) {
    byte[] id = KeyBytes.of(upload.value().info.id());
    open.remove(upload.key());
    traits.remove(id);
    meters.onUpload(upload.key(), 0, -1);
    int work = 1;
    for (Row<Part> part : parts.allWith(id)) {
      parts.remove(part.key());
      forget(upload.key(), part.value(), now);
      work += 1 + part.value().pieces.size();
    }
    return work;
  }

  private void forget(byte[] upload, Part part, Moment now) {
    chunks.unname(part.pieces, now);
    meters.onUpload(upload, -part.info.sizeBytes(), 0);
  }

  NamespaceReply list(NamespaceQuery.ListUploads query) {
    long bucket = buckets.folderOf(query.listing().bucket());
    byte[] start = KeyBytes.after(positionOf(query.listing().after(), query.afterId().orElse(Long.MAX_VALUE)));
    Page<UploadInfo> page = Page.of(query.listing(), start, from -> ceiling(bucket, from));
    return new NamespaceReply.UploadPage(page.items(), page.commonPrefixes(), page.next());
  }

  /** The first upload whose position is not below these bytes. */
  Optional<Page.Item<UploadInfo>> ceiling(long bucketFolder, byte[] from) {
    byte[] bucket = KeyBytes.of(bucketFolder);
    return open.first(bucket, KeyBytes.join(bucket, from)).map(row -> row.value().info)
        .map(info -> new Page.Item<>(positionOf(info.key(), info.id()), info.key(), info));
  }

  NamespaceReply listParts(NamespaceQuery.ListParts query) {
    existing(query.name(), query.uploadId());
    int maxItems = Math.clamp(query.maxItems(), 0, Listing.MAX_ITEMS);
    byte[] from = KeyBytes.after(KeyBytes.of(query.uploadId(), query.afterNumber()));
    List<Row<Part>> rows = parts.page(KeyBytes.of(query.uploadId()), from, maxItems + 1);
    return new NamespaceReply.PartPage(rows.stream().limit(maxItems).map(row -> row.value().info).toList(), rows.size() > maxItems);
  }

  private Row<Upload> existing(ObjectName name, long id) {
    byte[] key = keyOf(name, id);
    return new Row<>(key, open.get(key).orElseThrow(
        () -> Refusal.NO_SUCH_UPLOAD.because("%s has no such upload; it may have been completed or aborted", name)));
  }

  private byte[] keyOf(ObjectName name, long id) {
    return KeyBytes.join(KeyBytes.of(buckets.folderOf(name.bucket())), positionOf(name.key(), id));
  }

  /** No key has the byte 0, so uploads sort by key, and then by id. */
  private static byte[] positionOf(String key, long id) {
    return KeyBytes.join(KeyBytes.after(KeyBytes.of(key)), KeyBytes.of(id));
  }

  private static long bytesOf(SortedMap<String, String> headers) {
    return RECORD_BYTES
        + headers.entrySet().stream().mapToLong(header -> HEADER_BYTES + header.getKey().length() + header.getValue().length()).sum();
  }
}
