package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Checksum;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectInfo;
import io.flotilla.files.stream.ObjectStream;
import io.flotilla.port.ResponseHead;
import io.flotilla.s3.documents.TagDocument;
import io.flotilla.s3.wire.ByteRange;
import io.flotilla.s3.wire.Etags;
import io.flotilla.s3.wire.ReadConditions;
import io.flotilla.s3.wire.S3Dates;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.XmlWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** GetObject and HeadObject. */
record ReadCalls(ObjectStore store) {
  private static final String OVERRIDE = "response-";
  private static final Set<String> HEADERS_FOR_CACHES = Set.of("cache-control", "expires");

  void get(S3Request request, S3Reply reply, boolean withBody) throws IOException {
    Optional<Integer> part = request.target().parameter("partNumber").map(UploadCalls::partNumber);
    NamespaceReply.FoundVersion found =
        WantedVersion.findOrPublic(request, store, part.orElse(1) - 1, part.isPresent() ? 1 : 0, reply);
    ObjectInfo info = found.info();
    if (answerIfUnwanted(request, reply, info)) {
      return;
    }
    Optional<ByteRange> wanted = part.isEmpty() ? rangeOf(request, info) : rangeOfPart(request, part.get(), found);
    TraitHeaders.addTo(reply, found);
    maybeAddTags(request, reply, found);
    if (part.isPresent() && found.parts().count() > 0) {
      reply.add("x-amz-mp-parts-count", found.parts().count());
    }
    ByteRange range = wanted.orElse(new ByteRange(0, info.sizeBytes()));
    ResponseHead head = headOf(request, reply, info, wanted.filter(_ -> range.length() > 0));
    addChecksum(request, head, found, part.isPresent(), wanted.isEmpty());
    OutputStream body = reply.begin(head, range.length());
    if (withBody && range.length() > 0) {
      // The head leaves only with the first bytes. So if these cannot be read, the client still gets an error response.
      request.memory().reserveDownload(range.length());
      try (ObjectStream bytes = store.read(found.found(), range.first(), range.length())) {
        bytes.transferTo(body);
      }
    }
  }

  /** MinIO's client asks so when it copies an object. A policy does not make the tags public. */
  private static void maybeAddTags(S3Request request, S3Reply reply, NamespaceReply.FoundVersion found) {
    boolean areWanted = request.headers().get(WriteCalls.TAG_DIRECTIVE).filter("ACCESS"::equalsIgnoreCase).isPresent();
    if (areWanted && request.access().permissions().mayRead(request.target().bucket(), request.target().key())) {
      reply.add(TraitHeaders.TAGS, TagDocument.toHeader(found.traits().tags()));
    }
  }

  /** Refuses a failed condition. Returns whether it has sent 304. */
  static boolean answerIfUnwanted(S3Request request, S3Reply reply, ObjectInfo info) throws IOException {
    ReadConditions conditions = ReadConditions.from(request.headers()::get);
    if (conditions.fails(info.etag(), modified(info))) {
      throw S3Error.PRECONDITION_FAILED
          .because(S3Permissions.urlOf(request.target().bucket(), request.target().key())
              + " does not meet the request's condition")
          .with("Condition", conditions.nameOfFailed(info.etag(), modified(info)));
    }
    boolean isKnown = conditions.isNotModified(info.etag(), modified(info));
    if (isKnown) {
      reply.send(notModified(request, reply, info));
    }
    return isKnown;
  }

  XmlWriter ifExists(S3Request request, S3Reply reply, XmlWriter answer) {
    var _ = WantedVersion.find(request, store, reply);
    return answer;
  }

  private static Optional<ByteRange> rangeOf(S3Request request, ObjectInfo info) {
    return request.headers().get("range").filter(_ -> isResumable(request, info))
        .flatMap(header -> ByteRange.parse(header, info.sizeBytes()));
  }

  /** An object without parts counts as one part. */
  private static Optional<ByteRange> rangeOfPart(S3Request request, int number, NamespaceReply.FoundVersion found) {
    if (request.headers().get("range").isPresent()) {
      throw S3Error.INVALID_REQUEST.because("A request may have either Range or partNumber, but not both");
    }
    NamespaceReply.PartRange parts = found.parts();
    int count = Math.max(1, parts.count());
    if (number > count) {
      throw S3Error.INVALID_PART_NUMBER.forValue("partNumber", number, "at most " + count).with("ActualPartCount", count);
    }
    long length = parts.count() == 0 ? found.info().sizeBytes() : parts.range().getFirst().sizeBytes();
    return Optional.of(new ByteRange(parts.offsetBytes(), length));
  }

  /** Only a checksum of the bytes that the response has. An error must have none, because boto3 would check its body. */
  private static void addChecksum(S3Request request, ResponseHead head, NamespaceReply.FoundVersion found, boolean isPart,
      boolean isWhole) {
    ObjectInfo info = found.info();
    if (request.headers().get("x-amz-checksum-mode").filter("ENABLED"::equalsIgnoreCase).isPresent()) {
      Optional<Checksum> checksum = isPart && found.parts().count() > 0
          ? PartChecksums.ofPart(info, found.parts().range().getFirst())
          : info.checksum().filter(_ -> isPart || isWhole);
      checksum.ifPresent(present ->
          S3Reply.addChecksum(head.with(PartChecksums.TYPE, PartChecksums.typeOf(info.checksum().orElseThrow())), present));
    }
  }

  /** Otherwise a browser that resumes a download would join two versions (RFC 9110 §13.1.5). */
  private static boolean isResumable(S3Request request, ObjectInfo info) {
    return request.headers().get("if-range")
        .map(known -> Etags.unquote(known).equals(info.etag()) || known.equals(S3Dates.forHeader(modified(info)))).orElse(true);
  }

  private static ResponseHead headOf(S3Request request, S3Reply reply, ObjectInfo info, Optional<ByteRange> range) {
    ResponseHead head = withVersion(reply.head(range.isPresent() ? S3Reply.PARTIAL_CONTENT : S3Reply.OK), info);
    range.ifPresent(part -> head.with("Content-Range", part.toContentRange(info.sizeBytes())));
    Map<String, String> headers = headersOf(request, info);
    headers.forEach(head::with);
    head.with("Accept-Ranges", "bytes").with("X-Content-Type-Options", "nosniff");
    return BrowserSandbox.isNeededFor(headers.get("content-type")) ? head.with("Content-Security-Policy", "sandbox") : head;
  }

  private static ResponseHead notModified(S3Request request, S3Reply reply, ObjectInfo info) {
    ResponseHead head = withVersion(reply.head(S3Reply.NOT_MODIFIED), info);
    Map<String, String> headers = headersOf(request, info);
    headers.keySet().retainAll(HEADERS_FOR_CACHES);
    headers.forEach(head::with);
    return head;
  }

  private static Map<String, String> headersOf(S3Request request, ObjectInfo info) {
    Map<String, String> headers = new TreeMap<>(info.headers());
    headers.putIfAbsent("content-type", "binary/octet-stream");
    request.target().query().forEach((name, value) -> {
      if (name.startsWith(OVERRIDE)) {
        if (request.access().isAnonymous()) { // Otherwise any link could turn a public file into a page.
          throw S3Error.INVALID_REQUEST.because("The parameter %s needs a signed request".formatted(name));
        }
        headers.put(name.substring(OVERRIDE.length()), S3Headers.valueOf(name, value));
      }
    });
    return headers;
  }

  private static ResponseHead withVersion(ResponseHead head, ObjectInfo info) {
    return head.with("ETag", Etags.quote(info.etag())).with("Last-Modified", S3Dates.forHeader(modified(info)));
  }

  private static Instant modified(ObjectInfo info) {
    return Instant.ofEpochMilli(info.modifiedMillis());
  }
}
