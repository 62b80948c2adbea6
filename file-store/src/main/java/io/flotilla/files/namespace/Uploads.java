package io.flotilla.files.namespace;

import io.flotilla.files.namespace.Rows.Row;
import io.flotilla.files.namespace.TableCommand.CompleteUpload;
import io.flotilla.files.namespace.TableCommand.PartTag;
import io.flotilla.files.namespace.TableReply.PartInfo;
import io.flotilla.files.namespace.TableReply.UploadInfo;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Uploads in parts. A part names its pieces as an object does. An upload's id is the index of the entry that created it. */
final class Uploads {
  private static final int RECORD_BYTES = 250;
  private static final int HEADER_BYTES = 120;
  private static final int PIECE_BYTES = 28;

  record Upload(UploadInfo info, SortedMap<String, String> headers, long endMillis) {}

  record Part(PartInfo info, List<Piece> pieces) {}

  /** Kept for a while, because clients repeat a completion whose answer was lost. */
  record Completion(ObjectInfo info, long endMillis) {}

  final Rows<Upload> open = new Rows<>(upload -> bytesOf(upload.headers) + upload.info.key().length(), Upload::endMillis);
  final Rows<Part> parts = new Rows<>(part -> RECORD_BYTES + (long) PIECE_BYTES * part.pieces.size(), _ -> Rows.NEVER);
  final Rows<Completion> completed = new Rows<>(completion -> bytesOf(completion.info.headers()), Completion::endMillis);
  private final Buckets buckets;
  private final Chunks chunks;

  Uploads(Buckets buckets, Chunks chunks) {
    this.buckets = buckets;
    this.chunks = chunks;
  }

  TableReply create(TableCommand.CreateUpload create, Moment now) {
    UploadInfo info = new UploadInfo(create.name().key(), now.index(), now.wallMillis());
    open.put(keyOf(create.name(), info.id()), new Upload(info, create.headers(), now.timeMillis() + create.lifetime().toMillis()));
    return info;
  }

  TableReply putPart(TableCommand.PutPart put, Moment now) {
    existing(put.name(), put.uploadId());
    Content content = put.content();
    chunks.name(content.pieces(), now);
    PartInfo info = new PartInfo(put.number(), content.sizeBytes(), now.wallMillis(), content.etag(), content.checksum());
    parts.put(KeyBytes.of(put.uploadId(), put.number()), new Part(info, content.pieces()))
        .ifPresent(former -> chunks.unname(former.pieces, now));
    return info;
  }

  TableReply complete(CompleteUpload complete, Moment now) {
    Optional<Completion> earlier = completed.get(keyOf(complete.name(), complete.uploadId()));
    if (earlier.isPresent() && earlier.get().info.etag().equals(complete.etag())) {
      return new TableReply.Written(earlier.get().info);
    }
    Row<Upload> upload = existing(complete.name(), complete.uploadId());
    Content content = new Content(piecesOf(complete), complete.etag(), Optional.empty());
    TableReply.Written written =
        buckets.put(new TableCommand.Put(complete.name(), content, upload.value().headers, complete.condition()), now);
    remove(upload, now);
    completed.put(upload.key(), new Completion(written.info(), now.timeMillis() + complete.limits().repeatableFor().toMillis()));
    return written;
  }

  private List<Piece> piecesOf(CompleteUpload complete) {
    checkOrder(complete.parts());
    TableCommand.UploadLimits limits = complete.limits();
    List<Part> chosen = complete.parts().stream().map(tag -> part(complete.uploadId(), tag)).toList();
    for (Part part : chosen.subList(0, chosen.size() - 1)) {
      if (part.info.sizeBytes() < limits.minPartBytes()) {
        throw Refusal.PART_TOO_SMALL.because("part %s has %s bytes: each part but the last must have at least %s",
            part.info.number(), part.info.sizeBytes(), limits.minPartBytes());
      }
    }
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

  TableReply abort(TableCommand.AbortUpload abort, Moment now) {
    remove(existing(abort.name(), abort.uploadId()), now);
    return new TableReply.Done();
  }

  void abortAllIn(long bucketFolder, Moment now) {
    open.allWith(KeyBytes.of(bucketFolder)).forEach(upload -> remove(upload, now));
  }

  void expire(Moment now) {
    open.due(now.timeMillis()).forEach(upload -> remove(upload, now));
    completed.due(now.timeMillis()).forEach(completion -> completed.remove(completion.key()));
  }

  private void remove(Row<Upload> upload, Moment now) {
    open.remove(upload.key());
    for (Row<Part> part : parts.allWith(KeyBytes.of(upload.value().info.id()))) {
      parts.remove(part.key());
      chunks.unname(part.value().pieces, now);
    }
  }

  TableReply list(TableQuery.ListUploads query) {
    byte[] bucket = KeyBytes.of(buckets.folderOf(query.listing().bucket()));
    byte[] start = KeyBytes.after(positionOf(query.listing().after(), query.afterId().orElse(Long.MAX_VALUE)));
    Page<UploadInfo> page = Page.of(query.listing(), start, from -> open.first(bucket, KeyBytes.join(bucket, from))
        .map(row -> row.value().info).map(info -> new Page.Item<>(positionOf(info.key(), info.id()), info.key(), info)));
    return new TableReply.UploadPage(page.items(), page.commonPrefixes(), page.next());
  }

  TableReply listParts(TableQuery.ListParts query) {
    existing(query.name(), query.uploadId());
    int maxItems = Math.clamp(query.maxItems(), 0, Listing.MAX_ITEMS);
    byte[] from = KeyBytes.after(KeyBytes.of(query.uploadId(), query.afterNumber()));
    List<Row<Part>> rows = parts.page(KeyBytes.of(query.uploadId()), from, maxItems + 1);
    return new TableReply.PartPage(rows.stream().limit(maxItems).map(row -> row.value().info).toList(), rows.size() > maxItems);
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
