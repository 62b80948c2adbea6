package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Checksum;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.Listing;
import io.flotilla.files.namespace.NamespaceCommand.PartTag;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectInfo;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.files.namespace.UploadTraits;
import io.flotilla.files.stream.Draft;
import io.flotilla.files.stream.ObjectStream;
import io.flotilla.s3.wire.ByteRange;
import io.flotilla.s3.wire.Digits;
import io.flotilla.s3.wire.Etags;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.s3.wire.XmlElement;
import io.flotilla.s3.wire.XmlWriter;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The calls of one multipart upload. All of them need the permission to write its key. */
record UploadCalls(ObjectStore store) {
  static final int MAX_PARTS = 10_000;

  XmlWriter create(S3Request request, S3Reply reply) {
    ObjectName name = request.access().writableObject();
    UploadTraits traits = new UploadTraits(TraitHeaders.ofWrite(request.headers(), name, store),
        PartChecksums.choiceOf(request.headers()));
    long id = request.changing(store).createUpload(name, request.headers().toStore(), traits).id();
    traits.checksum().ifPresent(choice -> {
      reply.add(AcceptedHeaders.ALGORITHM, choice.algorithm());
      reply.add(PartChecksums.TYPE, PartChecksums.typeOf(choice.isComposite()));
    });
    return resultOf("InitiateMultipartUploadResult", name).add("UploadId", OpaqueIds.textOf(id));
  }

  void putPart(S3Request request, S3Reply reply) throws IOException {
    ObjectName name = request.access().writableObject();
    int number = partNumber(request.parameter("partNumber"));
    long id = idOf(request);
    NamespaceReply.PartInfo part = request.body().storePart(store, name, id, number,
        (draft, checksum) -> store.putPart(name, id, number, draft, checksum));
    reply.stored(part.etag(), part.checksum());
  }

  XmlWriter copyPart(S3Request request, S3Reply reply) throws IOException {
    ObjectName name = request.access().writableObject();
    int number = partNumber(request.parameter("partNumber"));
    long id = idOf(request);
    PartChecksums.Computed checksum = new PartChecksums.Computed(store.traitsOfUpload(name, id).checksum());
    CopySource source = CopySource.find(request, store, reply);
    long size = source.info().sizeBytes();
    ByteRange range = request.headers().get(CopySource.HEADER + "-range").map(header -> ByteRange.parseForCopy(header, size))
        .orElse(new ByteRange(0, size));
    S3Body.checkWriteSize(range.length());
    request.memory().reserveCopy(range.length());
    try (ObjectStream bytes = store.read(source.version().found(), range.first(), range.length()); Draft draft =
        store.draft(range.length())) {
      draft.readFrom(checksum.watching(bytes));
      NamespaceReply.PartInfo part = store.putPart(name, id, number, draft, checksum.result());
      return Elements.addChecksum(Elements.addVersion(XmlWriter.of("CopyPartResult"), part.modifiedMillis(),
          part.etag()), part.checksum());
    }
  }

  XmlWriter listParts(S3Request request) {
    ObjectName name = request.access().writableObject();
    String marker = request.parameter("part-number-marker");
    int after = marker.isEmpty() ? 0 : Math.clamp(Digits.require("part-number-marker", marker), 0, MAX_PARTS);
    int size = request.reservePage("max-parts", Listing.MAX_ITEMS);
    NamespaceReply.PartPage page = store.listParts(name, idOf(request), after, size);
    XmlWriter xml = Elements.addUploadFacts(resultOf("ListPartsResult", name).add("UploadId", request.parameter("uploadId")))
        .add("PartNumberMarker", after).add("NextPartNumberMarker", page.parts().isEmpty() ? after : page.parts().getLast().number())
        .add("MaxParts", size).add("IsTruncated", page.hasMore() && size > 0);
    store.traitsOfUpload(name, idOf(request)).checksum().ifPresent(choice ->
        xml.add("ChecksumAlgorithm", choice.algorithm()).add("ChecksumType", PartChecksums.typeOf(choice.isComposite())));
    for (NamespaceReply.PartInfo part : page.parts()) {
      Elements.addVersion(xml.begin("Part").add("PartNumber", part.number()), part.modifiedMillis(), part.etag());
      Elements.addChecksum(xml.add("Size", part.sizeBytes()), part.checksum()).end();
    }
    return xml;
  }

  XmlWriter complete(S3Request request, S3Reply reply) throws IOException {
    ObjectName name = request.access().writableObject();
    Condition condition = request.headers().condition();
    long id = idOf(request);
    List<XmlElement> elements = request.body().xmlOfCompletion().requireAll("Part", MAX_PARTS);
    List<PartTag> parts = elements.stream()
        .map(part -> new PartTag(partNumber(part.require("PartNumber").strip()), Etags.unquote(part.require("ETag")))).toList();
    Optional<Checksum> checksum = checksumOf(name, id, parts, new CompletionClaims(request.headers(), elements));
    NamespaceReply.Stored stored;
    try {
      stored = request.changing(store).completeUpload(name, id, parts, checksum, condition);
    } catch (StoreException failure) {
      throw explained(failure, name, id, parts);
    }
    TraitHeaders.addTo(reply, stored);
    ObjectInfo info = stored.info();
    return Elements.addChecksum(resultOf("CompleteMultipartUploadResult", name).add("ETag", Etags.quote(info.etag())),
        info.checksum())
        .addIfPresent("ChecksumType", info.checksum().map(PartChecksums::typeOf))
        .add("Location", Elements.urlOf(request.origin(), request.target(), name));
  }

  /** Checks the claims, and returns the checksum that the upload has asked for. */
  private Optional<Checksum> checksumOf(ObjectName name, long id, List<PartTag> tags, CompletionClaims claims) {
    Optional<UploadTraits.ChecksumChoice> choice =
        whileOpen(() -> store.traitsOfUpload(name, id)).flatMap(UploadTraits::checksum);
    choice.ifPresent(chosen -> PartChecksums.checkType(chosen, claims.headers()));
    if (choice.isEmpty() && !claims.arePresent()) {
      return Optional.empty();
    }
    Optional<List<NamespaceReply.PartInfo>> parts = whileOpen(() -> storedParts(name, id, tags));
    parts.ifPresent(claims::check);
    return parts.flatMap(all -> choice.flatMap(chosen -> PartChecksums.join(chosen, all)));
  }

  /** Finds the part that the store has refused. */
  private S3Exception explained(StoreException failure, ObjectName name, long id, List<PartTag> tags) {
    S3Exception error = StoreErrors.of(failure);
    if (failure.refusal() == Refusal.INVALID_PART || failure.refusal() == Refusal.PART_TOO_SMALL) {
      List<NamespaceReply.PartInfo> parts = whileOpen(() -> storedParts(name, id, tags)).orElse(List.of());
      long minBytes = ObjectStore.UPLOAD_LIMITS.minPartBytes();
      parts.stream().filter(part -> part.sizeBytes() < minBytes).findFirst().ifPresent(part -> error.with("ProposedSize", part.sizeBytes())
          .with("MinSizeAllowed", minBytes).with("PartNumber", part.number()).with("ETag", part.etag()));
    }
    return error;
  }

  void abort(S3Request request, S3Reply reply) throws IOException {
    request.changing(store).abortUpload(request.access().writableObject(), idOf(request));
    reply.noContent();
  }

  private List<NamespaceReply.PartInfo> storedParts(ObjectName name, long id, List<PartTag> tags) {
    Map<PartTag, NamespaceReply.PartInfo> stored = new HashMap<>();
    for (PartTag tag : tags.stream().sorted(Comparator.comparingInt(PartTag::number)).toList()) {
      if (!stored.containsKey(tag)) {
        store.listParts(name, id, tag.number() - 1, Math.min(tags.size(), Listing.MAX_ITEMS)).parts()
            .forEach(part -> stored.put(new PartTag(part.number(), part.etag()), part));
      }
      if (!stored.containsKey(tag)) {
        throw S3Error.INVALID_PART.because("The upload has no part %s with this ETag".formatted(tag.number()))
            .with("PartNumber", tag.number()).with("ETag", tag.etag());
      }
    }
    return tags.stream().map(stored::get).toList();
  }

  /** Empty if the upload has ended. Then the store decides whether the completion is a repeated one. */
  private static <T> Optional<T> whileOpen(Supplier<T> query) {
    return StoreErrors.unless(Refusal.NO_SUCH_UPLOAD, query);
  }

  private static XmlWriter resultOf(String root, ObjectName name) {
    return XmlWriter.of(root).add("Bucket", name.bucket()).add("Key", name.key());
  }

  private static long idOf(S3Request request) {
    long id = Digits.parse(OpaqueIds.withoutPrefix(request.parameter("uploadId")));
    if (id == Digits.MALFORMED) {
      throw S3Error.NO_SUCH_UPLOAD.forValue("uploadId", request.parameter("uploadId"), "the id of an upload");
    }
    return id;
  }

  static int partNumber(String text) {
    long number = Digits.parse(text);
    if (number < 1 || number > MAX_PARTS) {
      throw S3Error.INVALID_ARGUMENT.forValue("partNumber", text, "from 1 to " + MAX_PARTS);
    }
    return (int) number;
  }
}
