package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.ObjectInfo;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.TableReply;
import io.flotilla.files.stream.ObjectStream;
import io.flotilla.port.ResponseHead;
import io.flotilla.s3.wire.ByteRange;
import io.flotilla.s3.wire.Digits;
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
    ObjectName name = request.access().readableObject();
    TableReply.Found found = store.find(name);
    ObjectInfo info = found.object().info();
    ReadConditions conditions = ReadConditions.from(request.headers()::get);
    if (conditions.fails(info.etag(), modified(info))) {
      throw S3Error.PRECONDITION_FAILED.because(name + " does not meet the request's condition")
          .with("Condition", conditions.nameOfFailed(info.etag(), modified(info)));
    }
    if (conditions.isNotModified(info.etag(), modified(info))) {
      reply.send(notModified(request, reply, info));
      return;
    }
    Optional<ByteRange> wanted = rangeOf(request, info);
    ByteRange range = wanted.orElse(new ByteRange(0, info.sizeBytes()));
    OutputStream body = reply.begin(headOf(request, reply, info, wanted), range.length());
    if (withBody && range.length() > 0) {
      // The head leaves only with the first bytes. So if these cannot be read, the client still gets an error response.
      try (ObjectStream bytes = store.read(found, range.first(), range.length())) {
        bytes.transferTo(body);
      }
    }
  }

  XmlWriter ifExists(S3Request request, XmlWriter answer) {
    var _ = store.find(request.access().readableObject());
    return answer;
  }

  private static Optional<ByteRange> rangeOf(S3Request request, ObjectInfo info) {
    Optional<String> range = request.headers().get("range");
    Optional<String> part = request.target().parameter("partNumber");
    if (part.isEmpty()) {
      return range.filter(_ -> isResumable(request, info)).flatMap(header -> ByteRange.parse(header, info.sizeBytes()));
    }
    if (range.isPresent()) {
      throw S3Error.INVALID_REQUEST.because("A request may have either Range or partNumber, but not both");
    }
    if (Digits.require("partNumber", part.get()) != 1) {
      throw S3Error.INVALID_PART_NUMBER.forValue("partNumber", part.get(), "1, because a complete object is one part")
          .with("ActualPartCount", 1);
    }
    return Optional.of(new ByteRange(0, info.sizeBytes())).filter(whole -> whole.length() > 0);
  }

  /** Otherwise a browser that resumes a download would join two versions (RFC 9110 §13.1.5). */
  private static boolean isResumable(S3Request request, ObjectInfo info) {
    return request.headers().get("if-range")
        .map(known -> Etags.unquote(known).equals(info.etag()) || known.equals(S3Dates.forHeader(modified(info)))).orElse(true);
  }

  private static ResponseHead headOf(S3Request request, S3Reply reply, ObjectInfo info, Optional<ByteRange> range) {
    ResponseHead head = withVersion(reply.head(range.isPresent() ? S3Reply.PARTIAL_CONTENT : S3Reply.OK), info);
    range.ifPresent(part -> head.with("Content-Range", part.toContentRange(info.sizeBytes())));
    headersOf(request, info).forEach(head::with);
    if (range.isEmpty() && request.headers().get("x-amz-checksum-mode").filter("ENABLED"::equalsIgnoreCase).isPresent()) {
      info.checksum().ifPresent(checksum -> S3Reply.addChecksum(head.with("x-amz-checksum-type", "FULL_OBJECT"), checksum));
    }
    // The console has the same host, and cookies ignore ports. So a stored page must not run scripts with this origin.
    return head.with("Accept-Ranges", "bytes").with("X-Content-Type-Options", "nosniff").with("Content-Security-Policy", "sandbox");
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
